/** Tests of the groups that {@code sentinel init} sets up. They need root. */
@NullMarked
package io.sentinelha.it.setup;

import org.jspecify.annotations.NullMarked;
