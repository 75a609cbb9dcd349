package io.sentinelha.core.cluster;

import java.nio.charset.StandardCharsets;

/** A word that only members of a cluster know. Never shown: as text it is three stars. */
public record Secret(String text) {

  public byte[] bytes() {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public String toString() {
    return "***";
  }
}
