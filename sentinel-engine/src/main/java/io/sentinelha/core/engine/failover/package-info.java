/**
 * What all failovers share: down queries, leader election, replica selection, promotion and
 * reconfiguration, as well as switchovers and pauses. Where the protocols differ, these rules call
 * {@link io.sentinelha.core.engine.model.FailoverProtocol}.
 */
@NullMarked
package io.sentinelha.core.engine.failover;

import org.jspecify.annotations.NullMarked;
