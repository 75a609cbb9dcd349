package io.sentinelha.core.recorder;

import io.sentinelha.core.cluster.Hmac;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.SettingOptions;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.resp.ByteText;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Mac;

/**
 * Removes passwords and bulky text from values before they are recorded.
 *
 * <p>A password becomes a keyed hash that is stable within one process run, because the engine
 * compares passwords. The key is random and never written, so guesses cannot be tested. A replay
 * leaves these placeholders unchanged, and so produces the same effects.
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

  /** For recording: replaces passwords. */
  static Redaction with(byte[] key) {
    return new Redaction(Optional.of(Hmac.withKey(key)));
  }

  /** For replay: passwords have already been replaced. */
  static Redaction done() {
    return new Redaction(Optional.empty());
  }

  /** Whether a component is recorded as empty: the text of INFO, on which no decision depends. */
  static boolean omits(Method accessor) {
    return accessor.getDeclaringClass() == NodeInfo.class && accessor.getName().equals("text");
  }

  /** Returns the value itself or a redacted copy. */
  Object apply(Object value) {
    return switch (value) {
      case Credentials c -> new Credentials(c.user(), c.password().map(this::mark));
      case Event.Set set -> new Event.Set(set.requestId(), set.name(), options(set.options()));
      case Event.ChangeIdentity c ->
          new Event.ChangeIdentity(
              c.requestId(),
              c.announceIp(),
              c.announcePort(),
              c.peerUser(),
              c.peerPassword().map(this::mark),
              c.resolvesNames(),
              c.announcesNames());
      case EngineReply.Refused _ -> new EngineReply.Refused(""); // May echo a misplaced password.
      default -> value;
    };
  }

  /** Redacts SENTINEL SET. From the first invalid option on, any argument may be a password. */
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

  /** An empty password, which removes the setting, stays visible. */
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
    // A password that the engine rejects must be rejected in a replay too.
    boolean refused =
        TextValidator.hasControl(password)
            || TextValidator.isLonger(password, TextValidator.MAX_VALUE_BYTES);
    return (refused ? "\u0001" : "") + MARK + HexFormat.of().formatHex(digest, 0, MARK_BYTES);
  }
}
