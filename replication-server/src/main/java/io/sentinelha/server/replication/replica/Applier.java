package io.sentinelha.server.replication.replica;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.ProtocolException;
import io.sentinelha.resp.RequestReader;
import io.sentinelha.resp.server.Client;
import io.sentinelha.resp.server.Command;
import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.replication.stream.ReplicationStream;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the master's replication stream on a replica. Executed bytes are appended unchanged to
 * the local backlog, so that the offset matches the data and sub-replicas see the same offsets. A
 * transaction advances the offset only when it is complete. A command that cannot be executed stops
 * the stream at the offset before it.
 */
public final class Applier {

  private static final Logger log = LoggerFactory.getLogger(Applier.class);
  private static final byte[] NONE = {};

  /** The maximum length of an argument: the largest value that current servers allow. */
  private static final long LONGEST_ARGUMENT = 1 << 30;

  /** The maximum size of an incomplete transaction or command. */
  private static final int MOST_KEPT = Integer.MAX_VALUE - (64 << 10);

  /** A buffer that has grown beyond this size is released when it is empty. */
  private static final int MOST_IDLE = 256 << 10;

  /**
   * Propagated commands that change no data, so that their failure is harmless. Redis before 7.0
   * propagates SCRIPT LOAD and SCRIPT FLUSH.
   */
  private static final Set<String> WITHOUT_DATA =
      Set.of("ping", "publish", "replconf", "script", "spublish");

  private final Engine engine;
  private final ReplicationStream stream;
  private final Client client;
  private final Consumer<Args> acknowledge;
  private final RequestReader reader = new RequestReader();

  /** Received bytes that are not yet part of the offset: {@code kept[0, keptTo)}. */
  private byte[] kept = NONE;

  private int keptTo;

  /** How many of those bytes are commands already queued in an open transaction. */
  private int keptRun;

  /** The command that stopped the stream, or null. */
  private @Nullable Refusal refusal;

  private boolean ended;

  /**
   * Creates an applier.
   *
   * @param client the client that executes the commands, with replies turned off
   * @param acknowledge handles REPLCONF GETACK
   */
  public Applier(
      Engine engine, ReplicationStream stream, Client client, Consumer<Args> acknowledge) {
    this.engine = engine;
    this.stream = stream;
    this.client = client;
    this.acknowledge = acknowledge;
    client.reply().onError(this::failed);
  }

  public @Nullable Refusal refusal() {
    return refusal;
  }

  /** The number of received bytes that are not yet part of the offset. */
  long pending() {
    return keptTo;
  }

  /** Stops execution because the link has closed. Remaining input is discarded. */
  void end() {
    ended = true;
  }

  /** Executes the received bytes. Returns the reason why the stream cannot continue, or null. */
  public @Nullable String receive(byte[] bytes, int from, int to) {
    engine.keys().masterRuns(true);
    try {
      if (keptTo == 0) {
        return run(bytes, from, from, to);
      }
      if (!keep(bytes, from, to)) {
        return "a transaction or command of the master is too long";
      }
      return run(kept, 0, keptRun, keptTo);
    } catch (ProtocolException e) {
      return "Protocol error from master: " + e.getMessage();
    } finally {
      engine.keys().masterRuns(false);
    }
  }

  private boolean keep(byte[] bytes, int from, int to) {
    int count = to - from;
    if ((long) keptTo + count > MOST_KEPT) {
      return false;
    }
    if (kept.length - keptTo < count) {
      long grown = Math.max((long) keptTo + count, Math.min(2L * keptTo, MOST_KEPT));
      long wanted = Math.min((long) keptRun + reader.wanted(), 2L * keptTo + (64 << 10));
      kept = Arrays.copyOf(kept, (int) Math.min(Math.max(grown, wanted), MOST_KEPT));
    }
    System.arraycopy(bytes, from, kept, keptTo, count);
    keptTo += count;
    return true;
  }

  /**
   * Executes the complete commands in a buffer.
   *
   * @param start the first byte that is not yet part of the offset
   * @param first the start of the next command
   */
  private @Nullable String run(byte[] bytes, int start, int first, int end)
      throws ProtocolException {
    int counted = start;
    int done = start; // The end of the last executed command outside a transaction.
    int at = first;
    while (at < end && !ended) {
      if (bytes[at] != '*' && bytes[at] != '\n' && bytes[at] != '\r') {
        return "Protocol error from master: no command begins with '"
            + Handshake.shown(String.valueOf((char) (bytes[at] & 0xff)))
            + "'";
      }
      int next = reader.read(bytes, at, end, LONGEST_ARGUMENT, true);
      if (next < 0) {
        break;
      }
      Args args = reader.args();
      if (isGetAck(args)) {
        counted = pass(bytes, counted, done);
        acknowledge.accept(args);
      } else if (args.count() > 0) {
        run(args);
        if (refusal != null) {
          pass(bytes, counted, done);
          return refusal.why();
        }
      }
      at = next;
      if (!client.isInTransaction()) {
        done = at;
      }
    }
    if (ended) {
      return null; // A command has closed the link, so leave the offset as it is now.
    }
    counted = pass(bytes, counted, done);
    keepRest(bytes, counted, at, end);
    return null;
  }

  private int pass(byte[] bytes, int counted, int done) {
    if (done > counted) {
      stream.append(bytes, counted, done - counted);
    }
    return done;
  }

  private void keepRest(byte[] bytes, int counted, int at, int end) {
    if (counted == end) {
      kept = kept.length > MOST_IDLE ? NONE : kept;
      keptTo = 0;
      keptRun = 0;
      return;
    }
    if (bytes == kept) {
      System.arraycopy(kept, counted, kept, 0, end - counted);
    } else {
      kept = Arrays.copyOfRange(bytes, counted, end);
    }
    keptTo = end - counted;
    keptRun = at - counted;
  }

  private static boolean isGetAck(Args args) {
    return args.count() >= 2 && args.is(0, "REPLCONF") && args.is(1, "GETACK");
  }

  private void run(Args args) {
    try {
      if (!engine.executor().replay(client, args)) {
        refuse(args.printed(0), "unknown command or wrong number of arguments", false);
      } else if (refusal != null && client.isClosing()) {
        refusal = refusal.halfDone(); // An exception may have interrupted the command at any point.
      }
    } catch (RuntimeException | OutOfMemoryError e) {
      log.error("A replicated command failed", e);
      refuse(args.printed(0), "it failed and may be partly applied", true);
    }
  }

  /** Called while a command is writing an error reply. */
  private void failed() {
    Command command = client.running();
    // Keep only the error code: the message may contain client data.
    String code = new String(client.reply().lastError(), ISO_8859_1).split(" ", 2)[0];
    refuse(
        command == null ? "exec" : command.fullName(),
        "it failed on this replica with " + code,
        engine.isInTransaction());
  }

  private void refuse(String name, String why, boolean isHalfDone) {
    String shown = Handshake.shown(name.toLowerCase(Locale.ROOT));
    if (refusal == null && !WITHOUT_DATA.contains(shown.split("\\|", 2)[0])) {
      refusal = new Refusal(shown, why, isHalfDone);
    }
  }
}
