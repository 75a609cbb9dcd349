/**
 * Tests of groups that mix Sentinel HA supervisors and redis-sentinel. They need {@code
 * redis-server} on the PATH.
 */
@NullMarked
package io.sentinelha.it.mixed;

import org.jspecify.annotations.NullMarked;
