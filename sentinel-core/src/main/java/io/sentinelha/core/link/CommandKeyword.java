package io.sentinelha.core.link;

import io.lettuce.core.protocol.ProtocolKeyword;
import java.nio.charset.StandardCharsets;

/** An arbitrary command name for Lettuce, which allows renamed commands. */
record CommandKeyword(String text) implements ProtocolKeyword {

  @Override
  public byte[] getBytes() {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public String toString() {
    return text;
  }
}
