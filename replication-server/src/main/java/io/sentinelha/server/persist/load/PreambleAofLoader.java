package io.sentinelha.server.persist.load;

import java.io.IOException;

/** Loads an AOF file with an RDB preamble: first the RDB part, then any commands after it. */
public final class PreambleAofLoader implements IncrementalFileLoader {

  private final IncrementalFileLoader dump;
  private final LoadSequence.Source commands;
  private IncrementalFileLoader current;

  public PreambleAofLoader(IncrementalFileLoader dump, LoadSequence.Source commands) {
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
