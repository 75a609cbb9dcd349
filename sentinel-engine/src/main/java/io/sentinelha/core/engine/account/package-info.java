/**
 * Builds the failover records that {@code sentinel explain} shows, including the estimate of lost
 * data. No decision depends on this package.
 */
@NullMarked
package io.sentinelha.core.engine.account;

import org.jspecify.annotations.NullMarked;
