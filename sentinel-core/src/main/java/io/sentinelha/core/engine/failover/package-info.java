/**
 * The failover rules: down queries, leader election, replica selection, promotion and
 * reconfiguration, as well as switchovers, pauses and the view changes of lossless groups.
 */
@NullMarked
package io.sentinelha.core.engine.failover;

import org.jspecify.annotations.NullMarked;
