package io.sentinelha.resp.net;

import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.server.ServerClient;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** The {@code client-output-buffer-limit} directive, with one limit for each client class. */
final class OutputLimits extends Setting {

  enum Kind {
    NORMAL,
    SLAVE,
    PUBSUB;

    static Kind of(ServerClient client) {
      if (client.replicaFeed() != null) {
        return SLAVE;
      }
      return client.subscriptions() > 0 ? PUBSUB : NORMAL;
    }
  }

  /**
   * The limits of one client class; 0 disables a limit.
   *
   * @param hard the client is disconnected at once above this many bytes
   * @param soft the client is disconnected after {@code softSeconds} above this many bytes
   */
  record Limit(long hard, long soft, long softSeconds) {
    String text() {
      return hard + " " + soft + " " + softSeconds;
    }
  }

  private Map<Kind, Limit> limits = new EnumMap<>(Kind.class);

  OutputLimits() {
    super("client-output-buffer-limit");
    limits.put(Kind.NORMAL, new Limit(0, 0, 0));
    limits.put(Kind.SLAVE, new Limit(256L << 20, 64L << 20, 60));
    limits.put(Kind.PUBSUB, new Limit(32L << 20, 8L << 20, 60));
  }

  Limit of(Kind kind) {
    return Objects.requireNonNull(limits.get(kind));
  }

  @Override
  public boolean takes(int words) {
    return words == 1 || (words > 0 && words % 4 == 0); // The whole value may be quoted.
  }

  @Override
  public String get() {
    List<String> words = new ArrayList<>();
    for (Kind kind : Kind.values()) {
      words.add(kind.name().toLowerCase(Locale.ROOT) + " " + of(kind).text());
    }
    return String.join(" ", words);
  }

  @Override
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (Kind kind : Kind.values()) {
      String clients = kind == Kind.SLAVE ? "replica" : kind.name().toLowerCase(Locale.ROOT);
      lines.add(name() + " " + clients + " " + of(kind).text());
    }
    return lines;
  }

  @Override
  protected void parse(String text) {
    String[] words = text.trim().split(" +");
    if (words.length % 4 != 0) {
      throw new IllegalArgumentException(
          "Wrong number of arguments in buffer limit configuration.");
    }
    Map<Kind, Limit> changed = new EnumMap<>(limits);
    for (int i = 0; i < words.length; i += 4) {
      Kind kind = kind(words[i]);
      try {
        long hard = LongSetting.bytes(words[i + 1]);
        long soft = LongSetting.bytes(words[i + 2]);
        long seconds = Long.parseLong(words[i + 3]);
        if (hard < 0 || soft < 0 || seconds < 0) {
          throw new NumberFormatException("negative limit");
        }
        changed.put(kind, new Limit(hard, soft, seconds));
      } catch (NumberFormatException e) {
        throw new IllegalArgumentException(
            "Error in hard, soft or soft_seconds setting in buffer limit configuration.", e);
      }
    }
    limits = changed;
  }

  private static Kind kind(String word) {
    return switch (word.toLowerCase(Locale.ROOT)) {
      case "normal" -> Kind.NORMAL;
      case "slave", "replica" -> Kind.SLAVE;
      case "pubsub" -> Kind.PUBSUB;
      default ->
          throw new IllegalArgumentException(
              "Invalid client class specified in buffer limit configuration.");
    };
  }
}
