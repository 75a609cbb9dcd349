package io.sentinelha.server.keyspace;

import io.sentinelha.resp.config.Setting;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@code notify-keyspace-events} directive, which selects the keyspace notifications to send.
 */
public final class KeyspaceEventsSetting extends Setting {

  private static final Logger log = LoggerFactory.getLogger(KeyspaceEventsSetting.class);

  /** Event classes added in Redis 8.2 to 8.8: overwritten, type changed, arrays, hash fields. */
  private static final Pattern NEWER = Pattern.compile("[ocaSTIV]");

  private final KeyspaceNotifications notifications;

  public KeyspaceEventsSetting(KeyspaceNotifications notifications) {
    super("notify-keyspace-events");
    this.notifications = notifications;
  }

  @Override
  public String get() {
    return notifications.letters();
  }

  @Override
  protected void parse(String text) {
    notifications.enable(text);
  }

  /** Accepts newer event classes in a configuration file. CONFIG SET rejects them, as 7.0 does. */
  @Override
  protected void setWords(List<String> words) {
    String letters = String.join(" ", words);
    String known = NEWER.matcher(letters).replaceAll("");
    super.setWords(List.of(known));
    if (!known.equals(letters)) {
      log.warn(
          "notify-keyspace-events {} is treated as '{}': event classes added after Redis 7.0 are"
              + " not supported",
          letters,
          known);
    }
  }
}
