package io.sentinelha.server.persist.load;

import java.io.IOException;

/** Loads an AOF file with an RDB preamble: first the RDB part, then any commands after it. */
public final class DumpThenCommands implements LoadStage {

  private final LoadStage dump;
  private final Recovery.Source commands;
  private LoadStage current;

  public DumpThenCommands(LoadStage dump, Recovery.Source commands) {
    this.dump = dump;
    this.commands = commands;
    this.current = dump;
  }

  @Override
  public boolean step(long endNanos) throws IOException {
    if (!current.step(endNanos)) {
      return false;
    }
    if (current != dump) {
      return true;
    }
    current = commands.open();
    return false;
  }

  @Override
  public void cancel() {
    current.cancel();
  }
}
