package io.sentinelha.server.replication.replica;

import io.sentinelha.server.replication.replica.MasterLinkOwner.CloseReason;
import io.sentinelha.server.replication.wire.MasterLinkOutput;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The replica's side of the replication handshake: PING, AUTH and REPLCONF, then PSYNC. A state
 * machine without sockets or timers.
 */
final class ReplicationHandshake {

  /** Supplies the introduction and receives the outcome. */
  interface Listener {

    /** Sends the commands that precede PSYNC. */
    void introduce(ReplicationHandshake handshake);

    /** A full resync follows, with a snapshot at this replication ID and offset. */
    void full(String id, long offset);

    /** A partial resync follows, under a new replication ID if one is given. */
    void partial(@Nullable String id);

    /** A full sync follows from a master that supports only SYNC. */
    void legacySync();

    /** The handshake has ended without a sync. */
    void failed(CloseReason loss, String why);
  }

  /** The reason why a reply ends the handshake. */
  record Rejection(CloseReason loss, String why) {}

  private static final int ID_LENGTH = 40;
  private static final int MAX_PRINTED_LENGTH = 200;

  private enum Stage {
    PING,
    INTRODUCTION,
    PSYNC,
    OVER
  }

  /** Checks the reply to a sent command. Returns null to continue. */
  interface ReplyCheck {
    @Nullable Rejection check(String reply);
  }

  private final Listener listener;
  private final MasterLinkOutput output;
  private final ArrayDeque<ReplyCheck> sent = new ArrayDeque<>();
  private final String id;
  private final long from;
  private final boolean handsOver;
  private Stage stage = Stage.PING;
  private boolean wantsStream = true;

  /**
   * Creates a handshake.
   *
   * @param id the replication ID to resume, or {@code ?} for a full sync
   * @param from the next offset needed, or -1 for a full sync
   * @param handsOver whether to send PSYNC FAILOVER, which promotes the peer
   */
  ReplicationHandshake(
      Listener listener, MasterLinkOutput output, String id, long from, boolean handsOver) {
    this.listener = listener;
    this.output = output;
    this.id = id;
    this.from = from;
    this.handsOver = handsOver;
  }

  void begin() {
    output.send("PING");
  }

  /** Sends an introduction command. If {@code mustSucceed}, an error reply ends the handshake. */
  void send(boolean mustSucceed, String... arguments) {
    send(
        reply -> {
          if (reply.startsWith("-" + LostWritesGuard.CODE)) {
            return new Rejection(CloseReason.OUTDATED, printable(reply));
          }
          return mustSucceed && !reply.startsWith("+")
              ? new Rejection(
                  CloseReason.BROKEN,
                  "Unable to " + arguments[0] + " to MASTER: " + printable(reply))
              : null;
        },
        arguments);
  }

  void send(ReplyCheck replyCheck, String... arguments) {
    sent.add(replyCheck);
    output.send(arguments);
  }

  /** Ends the handshake after the introduction, without PSYNC. */
  void skipPsync() {
    wantsStream = false;
  }

  /** Handles one reply line, without its terminator. Empty lines are keep-alives. */
  void line(String line) {
    if (line.isEmpty()) {
      return;
    }
    switch (stage) {
      case PING -> onPingReply(line);
      case INTRODUCTION -> onIntroductionReply(line);
      case PSYNC -> onPsyncReply(line);
      case OVER -> throw new IllegalStateException("the handshake is over");
    }
  }

  private void onPingReply(String line) {
    boolean asksForPassword =
        line.startsWith("-NOAUTH")
            || line.startsWith("-NOPERM")
            || line.startsWith("-ERR operation not permitted");
    // A replica with replica-serve-stale-data off can still serve a fetch.
    if (!line.startsWith("+") && !asksForPassword && !line.startsWith("-MASTERDOWN")) {
      fail("Error reply to PING from master: '" + printable(line) + "'");
      return;
    }
    stage = Stage.INTRODUCTION;
    listener.introduce(this);
  }

  private void onIntroductionReply(String line) {
    ReplyCheck replyCheck = sent.poll();
    if (replyCheck == null) {
      fail("unexpected reply from the master: '" + printable(line) + "'");
      return;
    }
    Rejection objection = replyCheck.check(line);
    if (objection != null) {
      stage = Stage.OVER;
      listener.failed(objection.loss(), objection.why());
    } else if (sent.isEmpty() && wantsStream) {
      sendPsync();
    } else if (sent.isEmpty()) {
      stage = Stage.OVER;
      listener.failed(
          CloseReason.UNAVAILABLE, "this replica is fenced, so it only reported its position");
    }
  }

  private void sendPsync() {
    stage = Stage.PSYNC;
    if (handsOver) {
      output.send("PSYNC", id, Long.toString(from), "FAILOVER");
    } else {
      output.send("PSYNC", id, Long.toString(from));
    }
  }

  private void onPsyncReply(String line) {
    stage = Stage.OVER;
    if (line.startsWith("+FULLRESYNC")) {
      full(line.split(" ", -1));
    } else if (line.startsWith("+CONTINUE")) {
      partial(line);
    } else if (line.startsWith("-NOMASTERLINK")
        || line.startsWith("-LOADING")
        || line.startsWith("-MASTERDOWN")) {
      listener.failed(
          CloseReason.UNAVAILABLE,
          "Master is currently unable to PSYNC but should be in the future: " + printable(line));
    } else if (handsOver) {
      listener.failed(
          CloseReason.REJECTED, "Failover target rejected psync request: " + printable(line));
    } else {
      output.raw("SYNC\r\n");
      listener.legacySync();
    }
  }

  private void full(String[] arguments) {
    if (arguments.length < 3 || !isId(arguments[1]) || !arguments[2].matches("\\d{1,18}")) {
      fail("Master replied with wrong +FULLRESYNC syntax.");
      return;
    }
    listener.full(arguments[1], Long.parseLong(arguments[2]));
  }

  private void partial(String line) {
    String rest = line.substring("+CONTINUE".length()).strip();
    if (from < 0) {
      fail("the master replied +CONTINUE to a request for a full sync");
    } else if (rest.isEmpty()) {
      listener.partial(null);
    } else if (isId(rest)) {
      listener.partial(rest);
    } else {
      fail("Master replied with wrong +CONTINUE syntax.");
    }
  }

  private void fail(String why) {
    stage = Stage.OVER;
    listener.failed(CloseReason.BROKEN, why);
  }

  private static boolean isId(String text) {
    return text.matches("[\\x21-\\x7e]{" + ID_LENGTH + "}");
  }

  /** Makes untrusted text safe to log: truncates it and replaces unprintable characters. */
  static String printable(String line) {
    String text = line.replaceAll("[^\\x20-\\x7e]", ".");
    return text.length() <= MAX_PRINTED_LENGTH
        ? text
        : text.substring(0, MAX_PRINTED_LENGTH) + "...";
  }
}
