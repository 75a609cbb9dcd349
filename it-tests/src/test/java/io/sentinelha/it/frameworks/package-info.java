/**
 * Tests that applications built on Celery, RQ, Spring Data Redis and Redisson get through a
 * switchover and a crash, with Sentinel support and through the proxy.
 */
@NullMarked
package io.sentinelha.it.frameworks;

import org.jspecify.annotations.NullMarked;
