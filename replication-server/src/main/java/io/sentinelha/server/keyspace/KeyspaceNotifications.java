package io.sentinelha.server.keyspace;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.server.PubSub;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;

/** Publishes keyspace notifications on the {@code __keyspace@} and {@code __keyevent@} channels. */
public final class KeyspaceNotifications {

  private final PubSub pubSub;
  private Set<NotificationClass> enabled = EnumSet.noneOf(NotificationClass.class);

  public KeyspaceNotifications(PubSub pubSub) {
    this.pubSub = pubSub;
  }

  /** Publishes an event if its class is enabled. */
  public void send(NotificationClass kind, String event, byte[] key, Database db) {
    if (!isEnabled(kind)) {
      return;
    }
    if (isEnabled(NotificationClass.KEYSPACE)) {
      byte[] prefix = ("__keyspace@" + db.index() + "__:").getBytes(UTF_8);
      byte[] channel = Arrays.copyOf(prefix, prefix.length + key.length);
      System.arraycopy(key, 0, channel, prefix.length, key.length);
      pubSub.publish(Bytes.of(channel), event.getBytes(UTF_8));
    }
    if (isEnabled(NotificationClass.KEYEVENT)) {
      pubSub.publish(Bytes.utf8("__keyevent@" + db.index() + "__:" + event), key);
    }
  }

  public boolean isEnabled(NotificationClass kind) {
    return enabled.contains(kind);
  }

  /** Parses a value of {@code notify-keyspace-events}; rejects unknown letters. */
  void enable(String letters) {
    if (!letters.matches("[KEg$lshzxetmdnA]*")) {
      throw new IllegalArgumentException("Invalid event class character. Use 'Ag$lshzxeKEtmdn'.");
    }
    enabled = EnumSet.allOf(NotificationClass.class);
    enabled.removeIf(
        kind -> letters.indexOf(kind.letter()) < 0 && !(kind.isInAll() && letters.contains("A")));
  }

  /** The value that CONFIG GET returns. */
  String letters() {
    boolean all =
        Stream.of(NotificationClass.values())
            .filter(NotificationClass::isInAll)
            .allMatch(this::isEnabled);
    StringBuilder text = new StringBuilder(all ? "A" : "");
    enabled.stream()
        .filter(kind -> !(all && kind.isInAll()))
        .forEach(kind -> text.append(kind.letter()));
    return text.toString();
  }
}
