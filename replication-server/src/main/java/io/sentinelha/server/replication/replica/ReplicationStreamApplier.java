package io.sentinelha.server.replication.replica;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.ProtocolException;
import io.sentinelha.resp.RequestReader;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.server.engine.DataEngine;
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
public final class ReplicationStreamApplier {

  private static final Logger log = LoggerFactory.getLogger(ReplicationStreamApplier.class);
  private static final byte[] NONE = {};

  /** The maximum length of an argument: the largest value that current servers allow. */
  private static final long MAX_ARGUMENT_BYTES = 1 << 30;

  /** The maximum size of an incomplete transaction or command. */
  private static final int MAX_BUFFERED_BYTES = Integer.MAX_VALUE - (64 << 10);

  /** A buffer that has grown beyond this size is released when it is empty. */
  private static final int RETAINED_BUFFER_BYTES = 256 << 10;

  /**
   * Propagated commands that change no data, so that their failure is harmless. Redis before 7.0
   * propagates SCRIPT LOAD and SCRIPT FLUSH.
   */
  private static final Set<String> WITHOUT_DATA =
      Set.of("ping", "publish", "replconf", "script", "spublish");

  private final DataEngine engine;
  private final ReplicationStream stream;
  private final ServerClient client;
  private final Consumer<Args> acknowledge;
  private final RequestReader reader = new RequestReader();

  /** Received bytes that are not yet part of the offset: {@code buffer[0, keptTo)}. */
  private byte[] buffer = NONE;

  private int bufferEnd;

  /** How many of those bytes are commands already queued in an open transaction. */
  private int bufferParsed;

  /** The command that stopped the stream, or null. */
  private @Nullable FailedMasterCommand failure;

  private boolean ended;

  /**
   * Creates an applier.
   *
   * @param client the client that executes the commands, with replies turned off
   * @param acknowledge handles REPLCONF GETACK
   */
  public ReplicationStreamApplier(
      DataEngine engine,
      ReplicationStream stream,
      ServerClient client,
      Consumer<Args> acknowledge) {
    this.engine = engine;
    this.stream = stream;
    this.client = client;
    this.acknowledge = acknowledge;
    client.reply().onError(this::failed);
  }

  public @Nullable FailedMasterCommand failure() {
    return failure;
  }

  /** The number of received bytes that are not yet part of the offset. */
  long pending() {
    return bufferEnd;
  }

  /** Stops execution because the link has closed. Remaining input is discarded. */
  void end() {
    ended = true;
  }

  /** Executes the received bytes. Returns the reason why the stream cannot continue, or null. */
  public @Nullable String receive(byte[] bytes, int from, int to) {
    engine.keys().applyingMasterStream(true);
    try {
      if (bufferEnd == 0) {
        return run(bytes, from, from, to);
      }
      if (!appendToBuffer(bytes, from, to)) {
        return "a transaction or command of the master is too long";
      }
      return run(buffer, 0, bufferParsed, bufferEnd);
    } catch (ProtocolException e) {
      return "Protocol error from master: " + e.getMessage();
    } finally {
      engine.keys().applyingMasterStream(false);
    }
  }

  private boolean appendToBuffer(byte[] bytes, int from, int to) {
    int count = to - from;
    if ((long) bufferEnd + count > MAX_BUFFERED_BYTES) {
      return false;
    }
    if (buffer.length - bufferEnd < count) {
      long grown = Math.max((long) bufferEnd + count, Math.min(2L * bufferEnd, MAX_BUFFERED_BYTES));
      long wanted =
          Math.min((long) bufferParsed + reader.expectedBytes(), 2L * bufferEnd + (64 << 10));
      buffer = Arrays.copyOf(buffer, (int) Math.min(Math.max(grown, wanted), MAX_BUFFERED_BYTES));
    }
    System.arraycopy(bytes, from, buffer, bufferEnd, count);
    bufferEnd += count;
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
            + ReplicationHandshake.printable(String.valueOf((char) (bytes[at] & 0xff)))
            + "'";
      }
      int next = reader.read(bytes, at, end, MAX_ARGUMENT_BYTES, true);
      if (next < 0) {
        break;
      }
      Args args = reader.args();
      if (isGetAck(args)) {
        counted = appendToBacklog(bytes, counted, done);
        acknowledge.accept(args);
      } else if (args.count() > 0) {
        run(args);
        if (failure != null) {
          appendToBacklog(bytes, counted, done);
          return failure.reason();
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
    counted = appendToBacklog(bytes, counted, done);
    bufferRest(bytes, counted, at, end);
    return null;
  }

  private int appendToBacklog(byte[] bytes, int counted, int done) {
    if (done > counted) {
      stream.append(bytes, counted, done - counted);
    }
    return done;
  }

  @SuppressWarnings("ReferenceEquality") // The bytes may already be in the buffer.
  private void bufferRest(byte[] bytes, int counted, int at, int end) {
    if (counted == end) {
      buffer = buffer.length > RETAINED_BUFFER_BYTES ? NONE : buffer;
      bufferEnd = 0;
      bufferParsed = 0;
      return;
    }
    if (bytes == buffer) {
      System.arraycopy(buffer, counted, buffer, 0, end - counted);
    } else {
      buffer = Arrays.copyOfRange(bytes, counted, end);
    }
    bufferEnd = end - counted;
    bufferParsed = at - counted;
  }

  private static boolean isGetAck(Args args) {
    return args.count() >= 2 && args.is(0, "REPLCONF") && args.is(1, "GETACK");
  }

  private void run(Args args) {
    try {
      if (!engine.executor().replay(client, args)) {
        recordFailure(
            args.forErrorMessage(0), "unknown command or wrong number of arguments", false);
      } else if (failure != null && client.isClosing()) {
        failure =
            failure.partlyApplied(); // An exception may have interrupted the command at any point.
      }
    } catch (RuntimeException | OutOfMemoryError e) {
      log.error("A replicated command failed", e);
      recordFailure(args.forErrorMessage(0), "it failed and may be partly applied", true);
    }
  }

  /** Called while a command is writing an error reply. */
  private void failed() {
    Command command = client.running();
    // Keep only the error code: the message may contain client data.
    String code = new String(client.reply().lastError(), ISO_8859_1).split(" ", 2)[0];
    recordFailure(
        command == null ? "exec" : command.fullName(),
        "it failed on this replica with " + code,
        engine.isInTransaction());
  }

  private void recordFailure(String name, String why, boolean isHalfDone) {
    String shown = ReplicationHandshake.printable(name.toLowerCase(Locale.ROOT));
    if (failure == null && !WITHOUT_DATA.contains(shown.split("\\|", 2)[0])) {
      failure = new FailedMasterCommand(shown, why, isHalfDone);
    }
  }
}
