package io.sentinelha.server.replication.replica;

import io.sentinelha.server.replication.replica.MasterLinkOwner.Loss;
import io.sentinelha.server.replication.wire.LinkOutput;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The replica's side of the replication handshake: PING, AUTH and REPLCONF, then PSYNC. A state
 * machine without sockets or timers.
 */
final class Handshake {

  /** Supplies the introduction and receives the outcome. */
  interface Partner {

    /** Sends the commands that precede PSYNC. */
    void introduce(Handshake handshake);

    /** A full resync follows, with a snapshot at this replication ID and offset. */
    void full(String id, long offset);

    /** A partial resync follows, under a new replication ID if one is given. */
    void partial(@Nullable String id);

    /** A full sync follows from a master that supports only SYNC. */
    void old();

    /** The handshake has ended without a sync. */
    void failed(Loss loss, String why);
  }

  /** The reason why a reply ends the handshake. */
  record Objection(Loss loss, String why) {}

  private static final int ID_LENGTH = 40;
  private static final int LONGEST_SHOWN = 200;

  private enum Stage {
    PING,
    INTRODUCTION,
    PSYNC,
    OVER
  }

  /** Checks the reply to a sent command. Returns null to continue. */
  interface Sent {
    @Nullable Objection judge(String reply);
  }

  private final Partner partner;
  private final LinkOutput output;
  private final ArrayDeque<Sent> sent = new ArrayDeque<>();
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
  Handshake(Partner partner, LinkOutput output, String id, long from, boolean handsOver) {
    this.partner = partner;
    this.output = output;
    this.id = id;
    this.from = from;
    this.handsOver = handsOver;
  }

  void begin() {
    output.send("PING");
  }

  boolean isOver() {
    return stage == Stage.OVER;
  }

  /** Sends an introduction command. If {@code mustWork}, an error reply ends the handshake. */
  void say(boolean mustWork, String... words) {
    say(
        reply -> {
          if (reply.startsWith("-" + LostWrites.CODE)) {
            return new Objection(Loss.OUTDATED, shown(reply));
          }
          return mustWork && !reply.startsWith("+")
              ? new Objection(Loss.BROKEN, "Unable to " + words[0] + " to MASTER: " + shown(reply))
              : null;
        },
        words);
  }

  void say(Sent about, String... words) {
    sent.add(about);
    output.send(words);
  }

  /** Ends the handshake after the introduction, without PSYNC. */
  void askForNothing() {
    wantsStream = false;
  }

  /** Handles one reply line, without its terminator. Empty lines are keep-alives. */
  void line(String line) {
    if (line.isEmpty()) {
      return;
    }
    switch (stage) {
      case PING -> pinged(line);
      case INTRODUCTION -> introduced(line);
      case PSYNC -> answered(line);
      case OVER -> throw new IllegalStateException("the handshake is over");
    }
  }

  private void pinged(String line) {
    boolean asksForPassword =
        line.startsWith("-NOAUTH")
            || line.startsWith("-NOPERM")
            || line.startsWith("-ERR operation not permitted");
    // A replica with replica-serve-stale-data off can still serve a fetch.
    if (!line.startsWith("+") && !asksForPassword && !line.startsWith("-MASTERDOWN")) {
      fail("Error reply to PING from master: '" + shown(line) + "'");
      return;
    }
    stage = Stage.INTRODUCTION;
    partner.introduce(this);
  }

  private void introduced(String line) {
    Sent about = sent.poll();
    if (about == null) {
      fail("unexpected reply from the master: '" + shown(line) + "'");
      return;
    }
    Objection objection = about.judge(line);
    if (objection != null) {
      stage = Stage.OVER;
      partner.failed(objection.loss(), objection.why());
    } else if (sent.isEmpty() && wantsStream) {
      ask();
    } else if (sent.isEmpty()) {
      stage = Stage.OVER;
      partner.failed(Loss.NOT_NOW, "this replica is fenced, so it only reported its position");
    }
  }

  private void ask() {
    stage = Stage.PSYNC;
    if (handsOver) {
      output.send("PSYNC", id, Long.toString(from), "FAILOVER");
    } else {
      output.send("PSYNC", id, Long.toString(from));
    }
  }

  private void answered(String line) {
    stage = Stage.OVER;
    if (line.startsWith("+FULLRESYNC")) {
      full(line.split(" ", -1));
    } else if (line.startsWith("+CONTINUE")) {
      partial(line);
    } else if (line.startsWith("-NOMASTERLINK")
        || line.startsWith("-LOADING")
        || line.startsWith("-MASTERDOWN")) {
      partner.failed(
          Loss.NOT_NOW,
          "Master is currently unable to PSYNC but should be in the future: " + shown(line));
    } else if (handsOver) {
      partner.failed(Loss.REJECTED, "Failover target rejected psync request: " + shown(line));
    } else {
      output.raw("SYNC\r\n");
      partner.old();
    }
  }

  private void full(String[] words) {
    if (words.length < 3 || !isId(words[1]) || !words[2].matches("\\d{1,18}")) {
      partner.failed(Loss.BROKEN, "Master replied with wrong +FULLRESYNC syntax.");
      return;
    }
    partner.full(words[1], Long.parseLong(words[2]));
  }

  private void partial(String line) {
    String rest = line.substring("+CONTINUE".length()).strip();
    if (from < 0) {
      partner.failed(Loss.BROKEN, "the master replied +CONTINUE to a request for a full sync");
    } else if (rest.isEmpty()) {
      partner.partial(null);
    } else if (isId(rest)) {
      partner.partial(rest);
    } else {
      partner.failed(Loss.BROKEN, "Master replied with wrong +CONTINUE syntax.");
    }
  }

  private void fail(String why) {
    stage = Stage.OVER;
    partner.failed(Loss.BROKEN, why);
  }

  private static boolean isId(String text) {
    return text.matches("[\\x21-\\x7e]{" + ID_LENGTH + "}");
  }

  /** Makes untrusted text safe to log: truncates it and replaces unprintable characters. */
  static String shown(String line) {
    String text = line.replaceAll("[^\\x20-\\x7e]", ".");
    return text.length() <= LONGEST_SHOWN ? text : text.substring(0, LONGEST_SHOWN) + "...";
  }
}
