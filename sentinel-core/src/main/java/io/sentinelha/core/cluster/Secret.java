package io.sentinelha.core.cluster;

import java.nio.charset.StandardCharsets;

/** A password, or the shared secret of a cluster. {@link #toString} hides it. */
public record Secret(String text) {

  public byte[] bytes() {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public String toString() {
    return "***";
  }
}
