package io.sentinelha.core.engine;

/**
 * What a proxy with many subscribers reports with SENTINEL PROXY PROGRESS.
 *
 * @param steps grows with each subscriber that is prepared or moved
 * @param preparedEpoch the latest switchover for which it has finished preparing; otherwise 0
 * @param writableEpoch the config epoch in which only publishers need to wait for it; otherwise 0
 */
public record ProxyProgress(
    boolean wantsToPrepare, long steps, long preparedEpoch, long writableEpoch) {}
