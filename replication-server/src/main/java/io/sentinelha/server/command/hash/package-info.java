/** The hash commands. */
@NullMarked
package io.sentinelha.server.command.hash;

import org.jspecify.annotations.NullMarked;
