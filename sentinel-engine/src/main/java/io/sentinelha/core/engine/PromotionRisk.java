package io.sentinelha.core.engine;

import java.util.Map;

/**
 * What the promotion of a standby would do to the copies on its nodes, in sentences for an
 * operator.
 *
 * @param conflict names the copies that it would erase, although they may be the better ones; empty
 *     if there is none
 * @param warning what else the operator must know; empty if the head has all data
 */
public record PromotionRisk(String conflict, String warning) {

  public static final PromotionRisk NONE = new PromotionRisk("", "");

  /** As fields of SENTINEL STANDBY STATUS. */
  public Map<String, String> fields() {
    return Map.of("promotion-conflict", conflict, "promotion-warning", warning);
  }

  public static PromotionRisk of(Map<String, String> fields) {
    return new PromotionRisk(
        fields.getOrDefault("promotion-conflict", ""),
        fields.getOrDefault("promotion-warning", ""));
  }
}
