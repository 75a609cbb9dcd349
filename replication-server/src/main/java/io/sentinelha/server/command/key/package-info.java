/** Commands that work on keys of any type. */
@NullMarked
package io.sentinelha.server.command.key;

import org.jspecify.annotations.NullMarked;
