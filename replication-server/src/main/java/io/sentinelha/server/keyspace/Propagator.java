package io.sentinelha.server.keyspace;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.RequestEncoder;
import io.sentinelha.server.codec.OutgoingCommand;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the effects of one top-level command and sends them to the AOF and the replicas when it
 * ends. Several effects are wrapped in MULTI/EXEC.
 */
public final class Propagator {
  private static final byte[] MULTI = "*1\r\n$5\r\nMULTI\r\n".getBytes(ISO_8859_1);
  private static final byte[] EXEC = "*1\r\n$4\r\nEXEC\r\n".getBytes(ISO_8859_1);

  private final List<PropagationSink> sinks = new ArrayList<>();
  private final RequestEncoder pending = new RequestEncoder();
  private final RequestEncoder wrapped = new RequestEncoder();
  private int effects;
  private boolean isMuted;
  private boolean isClosed;

  /** The databases of the first and the last effect. */
  private int firstDb = PropagationSink.NO_DATABASE;

  private int lastDb = PropagationSink.NO_DATABASE;

  public void add(PropagationSink sink) {
    sinks.add(sink);
  }

  /** Suppresses effects, for a script that calls {@code redis.set_repl(redis.REPL_NONE)}. */
  public void mute(boolean on) {
    isMuted = on;
  }

  /** Stops all flushing. Used when the server shuts down in the middle of a command. */
  public void discard() {
    isClosed = true;
  }

  public boolean isActive() {
    for (int i = 0; i < sinks.size(); i++) {
      if (sinks.get(i).isActive()) {
        return true;
      }
    }
    return false;
  }

  /** Bytes of the effects that the running top-level command has had so far. */
  public int pendingBytes() {
    return pending.length();
  }

  /** A position among the collected effects. */
  public record Mark(int bytes, int effects, int firstDb, int lastDb) {}

  public Mark mark() {
    return new Mark(pending.length(), effects, firstDb, lastDb);
  }

  /** Discards the effects after a mark. */
  public void rewind(Mark mark) {
    pending.truncate(mark.bytes());
    effects = mark.effects();
    firstDb = mark.firstDb();
    lastDb = mark.lastDb();
  }

  /** Adds an effect of the command that is running. */
  public void append(int db, OutgoingCommand command) {
    if (!isMuted && isActive()) {
      select(db);
      command.encode(pending);
      effects++;
    }
  }

  /** Adds the unmodified request as an effect. */
  public void append(int db, Args args) {
    if (!isMuted && isActive()) {
      select(db);
      args.encode(pending);
      effects++;
    }
  }

  private void select(int db) {
    if (db == PropagationSink.NO_DATABASE) {
      return;
    }
    if (lastDb == PropagationSink.NO_DATABASE) {
      firstDb = db;
    } else if (lastDb != db) {
      OutgoingCommand.of("SELECT", db).encode(pending);
    }
    lastDb = db;
  }

  /** Adds an effect even if a script has suppressed propagation. */
  void appendUnmuted(int db, Object... command) {
    if (isActive()) {
      boolean was = isMuted;
      isMuted = false;
      append(db, OutgoingCommand.of(command));
      isMuted = was;
    }
  }

  /** Propagates a finished command verbatim, without copying if it has no other effects. */
  public void propagateVerbatim(int db, Args args) {
    if (effects > 0 || args.rawStart() < 0) {
      append(db, args);
      return;
    }
    for (int i = 0; i < sinks.size(); i++) {
      if (sinks.get(i).isActive()) {
        int start = args.rawStart();
        sinks.get(i).write(db, db, args.buffer(), start, args.rawEnd() - start);
      }
    }
  }

  /** Sends the collected effects. Call when the top-level command has ended. */
  public void flush() {

    if (effects == 0 || isClosed) {
      return;
    }
    RequestEncoder out = pending;
    if (effects > 1) {
      wrapped.reserve(MULTI.length + pending.length() + EXEC.length);
      wrapped.raw(MULTI, 0, MULTI.length);
      wrapped.raw(pending.array(), 0, pending.length());
      wrapped.raw(EXEC, 0, EXEC.length);
      out = wrapped;
    }
    for (int i = 0; i < sinks.size(); i++) {
      if (sinks.get(i).isActive()) {
        sinks.get(i).write(firstDb, lastDb, out.array(), 0, out.length());
      }
    }
    effects = 0;
    firstDb = PropagationSink.NO_DATABASE;
    lastDb = PropagationSink.NO_DATABASE;
    pending.clear();
    wrapped.clear();
  }
}
