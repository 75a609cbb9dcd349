package io.sentinelha.proxy.session;

import static java.util.Objects.requireNonNull;

import io.netty.buffer.ByteBuf;
import io.sentinelha.resp.ProtocolException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client's requests, kept until they are answered so that they can be sent again.
 *
 * <pre>
 *   open transaction | in flight | unsent
 *                 answered      sent     end
 * </pre>
 */
final class RequestLog {
  /**
   * Sent requests beyond this size are forgotten and cannot be sent again. Refusing to read more
   * would deadlock clients that write a whole pipeline before they read a reply.
   */
  static final int MAX_REPLAY_BYTES = 16 << 20;

  /** Parsed arguments take several times their size on the heap, even before a login. */
  static final int MAX_PARSED_BYTES = 1 << 20;

  private static final int INITIAL_SLOTS = 4;
  private static final int MAX_IDLE_SLOTS = 128;
  private static final int KIND_BITS = 8;

  private final SessionLimits limits;
  private final SessionEffects effects;
  private final Supplier<CommandClassifier> commands;
  private final StreamWindow window;
  private final RequestScanner scanner;

  /** A ring with the length and kind of each request in flight. */
  private long[] slots = new long[INITIAL_SLOTS];

  private int first;
  private int inFlight;
  private long answered;
  private long sent;

  /** Requests between this offset and {@link #sent} are yet to be written, as one slice. */
  private long written;

  private long nextEnd = RequestScanner.INCOMPLETE;
  private @Nullable String rejection;

  RequestLog(SessionLimits limits, SessionEffects effects, Supplier<CommandClassifier> commands) {
    this.limits = limits;
    this.effects = effects;
    this.commands = commands;
    this.window = new StreamWindow(limits.budget());
    this.scanner = new RequestScanner(window, commands);
  }

  /** Takes over the data. After a limit is exceeded, all further data is dropped. */
  void append(ByteBuf data) {
    if (rejection == null) {
      if (unsentBytes() + data.readableBytes() > limits.maxRequestBytes()) {
        rejection = tooLarge();
      } else if (window.offer(data)) {
        return;
      } else {
        rejection =
            outOfMemory(Math.max(scanner.announcedBytes(), unsentBytes() + data.readableBytes()));
      }
    }
    data.release();
  }

  /** A retry helps only if the request would fit without the other clients. */
  private String outOfMemory(long bytes) {
    long limit = limits.budget().limit();
    return StreamWindow.peakBytes(bytes) <= limit
        ? ProxyReplies.BUFFERS_FULL_MESSAGE
        : "OOM the request is too large for the proxy's maxmemory-clients of "
            + limit
            + " bytes: raise that to three times the request's size, or send less at once";
  }

  private String tooLarge() {
    return "ERR the request exceeds the proxy's client-query-buffer-limit of "
        + limits.maxRequestBytes()
        + " bytes";
  }

  /** The kind of the first unsent request; null until it has arrived completely. */
  @Nullable CommandKind next() {
    if (nextEnd == RequestScanner.INCOMPLETE) {
      try {
        nextEnd = scanner.scan();
      } catch (ProtocolException e) {
        rejection = "ERR " + e.getMessage();
      }
      if (nextEnd == RequestScanner.INCOMPLETE) {
        if (rejection == null && scanner.announcedBytes() > limits.maxRequestBytes()) {
          rejection = tooLarge();
        }
        return rejection == null ? null : CommandKind.REJECTED;
      }
    }
    if (nextEnd - sent > MAX_PARSED_BYTES && scanner.kind().isParsed()) {
      rejection = "ERR the proxy limits this command to " + MAX_PARSED_BYTES + " bytes: split it";
      return CommandKind.REJECTED;
    }
    return scanner.kind();
  }

  /** The error for a request of the kind {@link CommandKind#REJECTED}. */
  String rejection() {
    return String.valueOf(rejection);
  }

  /**
   * Where the transaction that begins with the next request ends; 0 if its end has not arrived, or
   * if it contains a command that changes the session.
   */
  long endOfTransaction() {
    RequestScanner ahead = lookAhead();
    long end = sent;
    try {
      do {
        ahead.seek(end);
        end = ahead.scan();
        if (end == RequestScanner.INCOMPLETE || ahead.kind().changesSession()) {
          return 0;
        }
      } while (ahead.kind() != CommandKind.EXEC && ahead.kind() != CommandKind.DISCARD);
    } catch (ProtocolException e) {
      return 0; // The request is rejected when its turn comes.
    }
    return end;
  }

  /** How many requests have arrived completely and expect a reply, up to a limit. */
  int countUnanswered(int limit) {
    RequestScanner ahead = lookAhead();
    int count = Math.min(inFlight, limit);
    try {
      for (long end = sent; count < limit; ) {
        ahead.seek(end);
        end = ahead.scan();
        if (end == RequestScanner.INCOMPLETE) {
          break;
        }
        count += ahead.kind() == CommandKind.EMPTY ? 0 : 1;
      }
    } catch (ProtocolException e) {
      return count; // No request follows a malformed one.
    }
    return count;
  }

  /** A scanner for the requests behind the next one. */
  RequestScanner lookAhead() {
    return new RequestScanner(window, commands);
  }

  /** The command of the first unsent request, in lower case. */
  String nextName() {
    return CommandClassifier.keyword(scanner.arguments(sent, nextEnd, 1), 0);
  }

  boolean nextConcernsSubscribers() {
    // A subcommand is short, but a large request's second argument may be a large key.
    int count = nextEnd - sent > MAX_PARSED_BYTES ? 1 : 2;
    return commands
        .get()
        .concernsSubscribers(scanner.kind(), scanner.arguments(sent, nextEnd, count));
  }

  List<String> nextArguments() {
    return scanner.arguments(sent, nextEnd, Integer.MAX_VALUE);
  }

  /** Makes room for one more request in flight, if the budget allows it. */
  boolean reserveSlot() {
    if (inFlight < slots.length) {
      return true;
    }
    if (!limits.budget().reserve(slotBytes(2 * slots.length))) {
      return false;
    }
    long[] larger = new long[2 * slots.length];
    for (int i = 0; i < inFlight; i++) {
      larger[i] = slot(i);
    }
    replaceSlots(larger);
    return true;
  }

  /** A ring that an idle connection may keep is part of its fixed cost, and no buffer. */
  private static long slotBytes(int count) {
    return count > MAX_IDLE_SLOTS ? (long) count * Long.BYTES : 0;
  }

  private void replaceSlots(long[] next) {
    limits.budget().release(slotBytes(slots.length));
    slots = next;
    first = 0;
  }

  /** Sends the next request with the next {@link #flush}. */
  void send(CommandKind kind) {
    slots[(first + inFlight++) & (slots.length - 1)] =
        ((nextEnd - sent) << KIND_BITS) | kind.code();
    seek(nextEnd);
  }

  /** Counts the next request as in flight without sending it; the caller sends or answers it. */
  void take(CommandKind kind) {
    flush();
    send(kind);
    written = sent;
  }

  /** Like {@link #take}, for a few valid requests. The caller must release the result. */
  ByteBuf takeAll() {
    flush();
    while (sent < window.end() && reserveSlot()) {
      send(requireNonNull(next()));
    }
    ByteBuf requests = window.slice(written, sent);
    written = sent;
    return requests;
  }

  /** Sends all bytes without looking for requests in them. */
  void sendRaw() {
    seek(window.end());
    answered = sent;
  }

  void flush() {
    if (written < sent) {
      effects.toServer(window.slice(written, sent));
      written = sent;
    }
  }

  /** Makes the requests in flight unsent again. */
  void rewind() {
    inFlight = 0;
    seek(answered);
    written = answered;
  }

  private void seek(long offset) {
    sent = offset;
    scanner.seek(offset);
    nextEnd = RequestScanner.INCOMPLETE;
  }

  int inFlight() {
    return inFlight;
  }

  private long slot(int index) {
    return slots[(first + index) & (slots.length - 1)];
  }

  /** The kind of a request in flight; 0 is the oldest. */
  CommandKind kind(int index) {
    return CommandKind.of((int) (slot(index) & ((1 << KIND_BITS) - 1)));
  }

  /** The size in bytes of a request in flight. */
  long length(int index) {
    return slot(index) >>> KIND_BITS;
  }

  /** The first arguments of the oldest request in flight; empty if it was forgotten. */
  List<String> oldestArguments(int max) {
    return isKept(answered)
        ? scanner.arguments(answered, answered + (slot(0) >>> KIND_BITS), max)
        : List.of();
  }

  /** Removes the oldest request in flight. */
  void acknowledge() {
    answered += slot(0) >>> KIND_BITS;
    first = (first + 1) & (slots.length - 1);
    inFlight--;
  }

  long answered() {
    return answered;
  }

  long sent() {
    return sent;
  }

  long end() {
    return window.end();
  }

  long unsentBytes() {
    return window.end() - sent;
  }

  boolean isKept(long offset) {
    return offset >= window.start();
  }

  /** The answered requests from this offset on. */
  byte[] answeredSince(long offset) {
    return window.copy(offset, answered);
  }

  /** Frees the bytes before an offset, and all sent bytes if too many would remain. */
  void trim(long needed, boolean mayForget) {
    boolean tooMany = sent - Math.max(needed, window.start()) > MAX_REPLAY_BYTES;
    window.discardBefore(tooMany && mayForget ? sent : needed);
    if (inFlight == 0 && slots.length > MAX_IDLE_SLOTS) {
      replaceSlots(new long[INITIAL_SLOTS]);
    }
  }

  void close() {
    inFlight = 0;
    seek(window.end());
    written = sent;
    trim(sent, true);
  }
}
