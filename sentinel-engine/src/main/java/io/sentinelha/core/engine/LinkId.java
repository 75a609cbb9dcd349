package io.sentinelha.core.engine;

/** Identifies a link to a data node or a peer. The engine never reuses an id. */
public record LinkId(long value) {}
