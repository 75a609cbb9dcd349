package io.sentinelha.core.hello;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.HelloMessage;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The senders whose hellos keep failing authentication, by group. Not thread-safe. */
public final class RejectedHellos {

  /**
   * A sender, as it describes itself.
   *
   * @param address empty for all senders beyond the limit
   * @param isSigned whether its last hello had a wrong MAC, and not none
   */
  public record Sender(Optional<Endpoint> address, boolean isSigned, long since, long lastAt) {}

  /** Any client that may publish can make up senders. */
  private static final int MAX_SENDERS = 4;

  private static final String OTHERS = "";

  /** Longer than a hello period, in which a sender of both forms has one accepted. */
  private static final long PERSISTENT_MILLIS = 5_000;

  private static final long REMEMBERED_MILLIS = 10_000;

  private final Map<String, Map<String, Sender>> groups = new HashMap<>();

  RejectedHellos() {}

  /** The hello must name a monitored master. */
  void rejected(HelloMessage hello, boolean isSigned, long now) {
    if (!groups.containsKey(hello.masterName())) {
      groups.values().removeIf(senders -> expire(senders, now).isEmpty());
    }
    Map<String, Sender> senders =
        expire(groups.computeIfAbsent(hello.masterName(), name -> new LinkedHashMap<>()), now);
    boolean fits = senders.containsKey(hello.runId()) || senders.size() < MAX_SENDERS;
    String key = fits ? hello.runId() : OTHERS;
    long since = Optional.ofNullable(senders.get(key)).map(Sender::since).orElse(now);
    senders.put(key, new Sender(Optional.of(hello.from()).filter(a -> fits), isSigned, since, now));
  }

  void accepted(String group, String hello) {
    Map<String, Sender> senders = groups.get(group);
    if (senders != null) {
      HelloMessage.parse(hello).map(HelloMessage::runId).ifPresent(senders::remove);
      groups.remove(group, Map.of());
    }
  }

  List<Sender> of(String group, long now) {
    return expire(groups.getOrDefault(group, new HashMap<>()), now).values().stream()
        .filter(sender -> sender.lastAt() - sender.since() >= PERSISTENT_MILLIS)
        .toList();
  }

  private static Map<String, Sender> expire(Map<String, Sender> senders, long now) {
    senders.values().removeIf(sender -> now - sender.lastAt() > REMEMBERED_MILLIS);
    return senders;
  }
}
