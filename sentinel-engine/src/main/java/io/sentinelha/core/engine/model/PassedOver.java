package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.quorum.Epoch;

/** A preferred replica that the failover of this epoch passed over, because it had less data. */
public record PassedOver(Endpoint address, Epoch epoch) {}
