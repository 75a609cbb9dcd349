package io.sentinelha.core.engine;

/**
 * The copy that a promotion of a standby would keep.
 *
 * @param keys -1 if its node cannot be read
 * @param mostKeys of the fullest copy that this supervisor has seen since the last {@code follow}
 * @param isDated whether {@link StandbyView#completeAt} is known to hold for this copy
 */
public record PromotedData(long keys, long mostKeys, boolean isDated) {

  public static final PromotedData UNKNOWN = new PromotedData(-1, 0, false);
}
