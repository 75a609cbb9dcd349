package io.sentinelha.core.engine.model;

/**
 * An operator who waits to hear how many supervisors have taken a pause, or its end.
 *
 * @param version the durable version that contains it
 * @param answerBy when the answer is given, whoever has not been heard by then
 */
public record PauseRequest(long requestId, long version, long answerBy) {}
