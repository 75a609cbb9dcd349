package io.sentinelha.server.persist.snapshot;

import io.sentinelha.resp.Numbers;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.codec.OutgoingCommand;
import io.sentinelha.server.rdb.RdbOutput;
import java.io.IOException;
import java.util.List;

/** Writes commands as RESP arrays to a buffered sink, without copying their arguments. */
public final class CommandOutput {

  /** Larger values are split, because a command is in memory twice while it is replayed. */
  static final int COMMAND_BYTES = 256 << 10;

  private static final byte[] LINE_END = {'\r', '\n'};

  private final RdbOutput.Sink sink;
  private final byte[] header = new byte[Numbers.MAX_LENGTH + 3];

  public CommandOutput(RdbOutput.Sink sink) {
    this.sink = sink;
  }

  /** Writes a command, given as for {@link OutgoingCommand#of}. */
  public void write(Object... command) throws IOException {
    List<Slice> arguments = OutgoingCommand.of(command).arguments();
    array(arguments.size());
    for (Slice argument : arguments) {
      bulk(argument);
    }
  }

  /** Starts a command with this many arguments, including its name. */
  CommandOutput array(int size) throws IOException {
    header('*', size);
    return this;
  }

  CommandOutput bulk(Slice argument) throws IOException {
    header('$', argument.length());
    sink.write(argument.array(), argument.start(), argument.length());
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
