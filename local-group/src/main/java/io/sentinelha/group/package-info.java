/** Starts real groups for tests, benchmarks and the demo, and injects faults into them. */
@NullMarked
package io.sentinelha.group;

import org.jspecify.annotations.NullMarked;
