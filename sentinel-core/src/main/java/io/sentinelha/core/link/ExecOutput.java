package io.sentinelha.core.link;

import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.output.CommandOutput;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Decodes the reply to EXEC. Unlike Lettuce's list outputs, it keeps the error of one command as an
 * element instead of failing the whole reply.
 */
final class ExecOutput extends CommandOutput<String, String, List<Object>> {

  /** The error reply of one command. */
  record Refusal(String text) {}

  private boolean isList;

  ExecOutput(RedisCodec<String, String> codec) {
    super(codec, new ArrayList<>());
  }

  @Override
  public void multi(int count) {
    isList = true;
  }

  @Override
  public void set(ByteBuffer bytes) {
    output.add(bytes == null ? "" : codec.decodeValue(bytes));
  }

  @Override
  public void set(long integer) {
    output.add(integer);
  }

  @Override
  public void setError(ByteBuffer error) {
    if (isList) {
      output.add(new Refusal(codec.decodeValue(error)));
    } else {
      super.setError(error);
    }
  }
}
