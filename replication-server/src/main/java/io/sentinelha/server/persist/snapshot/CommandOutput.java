package io.sentinelha.server.persist.snapshot;

import io.sentinelha.resp.Numbers;
import io.sentinelha.server.rdb.RdbOutput;
import java.io.IOException;

/** Writes commands as RESP arrays to a buffered sink, without copying their arguments. */
final class CommandOutput {

  /** Larger values are split, because a command is in memory twice while it is replayed. */
  static final int COMMAND_BYTES = 256 << 10;

  private static final byte[] LINE_END = {'\r', '\n'};

  private final RdbOutput.Sink sink;
  private final byte[] header = new byte[Numbers.MAX_LENGTH + 3];

  CommandOutput(RdbOutput.Sink sink) {
    this.sink = sink;
  }

  /** Starts a command with this many arguments, including its name. */
  CommandOutput array(int size) throws IOException {
    header('*', size);
    return this;
  }

  CommandOutput bulk(byte[] bytes) throws IOException {
    return bulk(bytes, 0, bytes.length);
  }

  CommandOutput bulk(byte[] bytes, int from, int length) throws IOException {
    header('$', length);
    sink.write(bytes, from, length);
    sink.write(LINE_END, 0, LINE_END.length);
    return this;
  }

  private void header(char type, int number) throws IOException {
    header[0] = (byte) type;
    int end = Numbers.write(header, 1, number);
    header[end++] = '\r';
    header[end++] = '\n';
    sink.write(header, 0, end);
  }
}
