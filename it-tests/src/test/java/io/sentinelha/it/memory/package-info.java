/** A single bundled server, started by the launcher, at the limit of its memory. */
@NullMarked
package io.sentinelha.it.memory;

import org.jspecify.annotations.NullMarked;
