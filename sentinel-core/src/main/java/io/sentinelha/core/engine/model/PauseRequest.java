package io.sentinelha.core.engine.model;

/**
 * A pause or resume command whose reply waits for the save and the peers' confirmations.
 *
 * @param version the durable version that contains it
 * @param answerBy when to stop waiting for the peers
 */
public record PauseRequest(long requestId, long version, long answerBy) {}
