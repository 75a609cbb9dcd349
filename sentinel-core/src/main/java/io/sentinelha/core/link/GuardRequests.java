package io.sentinelha.core.link;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.LinkId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Sets and reads the settings of a node that make up its {@link Guard}. */
record GuardRequests(LinkId link, long attempt, CommandSender to, Consumer<Event> sink) {
  private static final String MIN_REPLICAS = "min-replicas-to-write";
  private static final String MAX_LAG = "min-replicas-max-lag";
  private static final String SYNC_REPLICAS = "sync-replicas";
  private static final String SYNC_READS = "sync-reads";
  private static final String OLD_MIN_REPLICAS = "min-slaves-to-write";
  private static final String OLD_MAX_LAG = "min-slaves-max-lag";

  /** Servers before version 5 know only the old names; they refuse the new ones harmlessly. */
  void set(Guard guard) {
    String replicas = Integer.toString(guard.minReplicas());
    String lag = Integer.toString(guard.maxLagSeconds());
    to.list(
        answer -> {
          if (answer.error().isPresent()) {
            to.sendIgnoringReply("CONFIG", "SET", OLD_MAX_LAG, lag);
            to.sendIgnoringReply("CONFIG", "SET", OLD_MIN_REPLICAS, replicas);
          }
        },
        "CONFIG",
        "SET",
        MAX_LAG,
        lag);
    to.sendIgnoringReply("CONFIG", "SET", MIN_REPLICAS, replicas);
    if (guard.isSynchronous()) {
      to.sendIgnoringReply("CONFIG", "SET", SYNC_REPLICAS, Integer.toString(guard.syncReplicas()));
    }
    if (guard.syncReads()) {
      to.sendIgnoringReply("CONFIG", "SET", SYNC_READS, "yes");
    }
  }

  /** Sends two CONFIG GETs, because servers before version 7 take only one pattern. */
  void read() {
    Map<String, String> values = new HashMap<>(); // Filled before the second reply is handled.
    to.list(answer -> add(values, answer), "CONFIG", "GET", "sync-re*");
    to.list(
        answer -> {
          add(values, answer);
          sink.accept(guard(values));
        },
        "CONFIG",
        "GET",
        "min-*");
  }

  private static void add(Map<String, String> values, Answer<List<Object>> answer) {
    List<Object> pairs = answer.value().orElse(List.of());
    for (int i = 0; i + 1 < pairs.size(); i += 2) {
      values.put(String.valueOf(pairs.get(i)), String.valueOf(pairs.get(i + 1)));
    }
  }

  private Event guard(Map<String, String> values) {
    Optional<Integer> replicas = setting(values, MIN_REPLICAS, OLD_MIN_REPLICAS);
    Optional<Integer> lag = setting(values, MAX_LAG, OLD_MAX_LAG);
    int synced = setting(values, SYNC_REPLICAS, SYNC_REPLICAS).orElse(Guard.UNKNOWN);
    // A server without the directive has nothing to correct.
    boolean reads = !"no".equals(values.get(SYNC_READS));
    Optional<Guard> guard =
        replicas.flatMap(n ->
            lag.map(
                seconds -> effective(n, seconds).withSyncReplicas(synced).withSyncReads(reads)));
    return new Event.GuardRead(link, attempt, guard);
  }

  /** A server ignores min-replicas-to-write if the maximum lag is 0. */
  private static Guard effective(int replicas, int lagSeconds) {
    return lagSeconds > 0 && replicas > 0 ? new Guard(replicas, lagSeconds) : Guard.OFF;
  }

  private static Optional<Integer> setting(Map<String, String> values, String name, String old) {
    try {
      return Optional.ofNullable(values.getOrDefault(name, values.get(old))).map(Integer::valueOf);
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }
}
