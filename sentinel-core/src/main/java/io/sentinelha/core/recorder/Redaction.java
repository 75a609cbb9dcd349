package io.sentinelha.core.recorder;

import io.sentinelha.core.cluster.Hmac;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Reply;
import io.sentinelha.core.engine.SettingOptions;
import io.sentinelha.core.engine.TextRule;
import io.sentinelha.resp.ByteText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Mac;

/**
 * Takes out what must not be recorded, or need not be.
 *
 * <p>A password becomes a mark that is the same for the same password during one life of the
 * process, because the engine asks whether a password changed. The key behind the marks is random
 * and never written, so nobody can try passwords against them. Marks are left alone, so that a
 * replay, which knows nothing else, arrives at the same effects.
 */
final class Redaction {

  private static final String MARK = "redacted:";
  private static final int MARK_BYTES = 8;

  private static final int MOST_REMEMBERED = 1_000;

  private final Optional<Mac> mac;
  private final Map<String, String> marks = new HashMap<>();

  private Redaction(Optional<Mac> mac) {
    this.mac = mac;
  }

  /** For a recording: passwords become marks. */
  static Redaction with(byte[] key) {
    return new Redaction(Optional.of(Hmac.by(key)));
  }

  /** For a replay: passwords are marks already. */
  static Redaction done() {
    return new Redaction(Optional.empty());
  }

  /** The same record, or another in its place. */
  Object apply(Object value) {
    if (value instanceof Credentials c) {
      return new Credentials(c.user(), c.password().map(this::mark));
    } else if (value instanceof Event.Set set) {
      return new Event.Set(set.requestId(), set.name(), options(set.options()));
    } else if (value instanceof Event.ChangeIdentity c) {
      return new Event.ChangeIdentity(
          c.requestId(),
          c.announceIp(),
          c.announcePort(),
          c.peerUser(),
          c.peerPassword().map(this::mark),
          c.resolvesNames(),
          c.announcesNames());
    } else if (value instanceof NodeInfo info) {
      return info.withoutText(); // Thousands of bytes on which no decision depends.
    } else if (value instanceof Reply.Refused) {
      return new Reply.Refused(""); // May repeat what was typed, a password in the wrong place.
    }
    return value;
  }

  /**
   * Options of SENTINEL SET. From the first one that is refused on, any word may be a password in
   * the wrong place.
   */
  private List<String> options(List<String> words) {
    List<String> shown = new ArrayList<>(words);
    int at = 0;
    try {
      while (at < words.size()) {
        int consumed = SettingOptions.apply(PrimarySettings.defaults(1), words, at).consumed();
        if (words.get(at).equalsIgnoreCase("auth-pass")) {
          shown.set(at + 1, mark(words.get(at + 1)));
        }
        at += consumed;
      }
    } catch (SettingOptions.BadOption refused) {
      shown.subList(at, shown.size()).replaceAll(this::mark);
    }
    return shown;
  }

  /** An empty password takes one away and is shown. */
  private String mark(String password) {
    if (password.isEmpty() || mac.isEmpty()) {
      return password;
    }
    if (marks.size() >= MOST_REMEMBERED) {
      marks.clear();
    }
    return marks.computeIfAbsent(password, this::newMark);
  }

  private String newMark(String password) {
    byte[] digest = mac.orElseThrow().doFinal(ByteText.toBytes(password));
    // What the engine refuses, it must refuse in a replay too.
    boolean refused =
        TextRule.hasControl(password) || TextRule.isLonger(password, TextRule.LONGEST_VALUE);
    return (refused ? "\u0001" : "") + MARK + HexFormat.of().formatHex(digest, 0, MARK_BYTES);
  }
}
