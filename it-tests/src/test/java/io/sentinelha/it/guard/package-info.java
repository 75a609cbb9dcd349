/**
 * Tests of the write guard: supervisors keep min-replicas-to-write and min-replicas-max-lag set on
 * the master to bound lost writes.
 */
@NullMarked
package io.sentinelha.it.guard;

import org.jspecify.annotations.NullMarked;
