/** Tests of a single engine, without the simulation. */
@NullMarked
package io.sentinelha.core.engine.machine;

import org.jspecify.annotations.NullMarked;
