package io.sentinelha.core.link;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongConsumer;

/**
 * Keeps a guarded master from pinging its replicas while its writes are paused.
 *
 * <p>Valkey and Redis 7 ping during CLIENT PAUSE. A ping that follows the promotion puts the other
 * nodes ahead of the new master. They then need a full sync, and the guard refuses writes until it
 * ends. No data depends on this class, so it ignores refusals.
 */
final class ReplicationPings {

  private static final String PERIOD = "repl-ping-replica-period";

  /** It is added to the period, so that any supervisor can restore the operator's value. */
  private static final long MARK = 1_000_000_000;

  /** A longer period has practically turned pings off already. */
  private static final long LONGEST_PERIOD = 1_000_000;

  private final CommandSender to;
  private boolean isGuarded;
  private OptionalLong suspendedPeriod = OptionalLong.empty();

  /** A reading is out of date once a pause has begun or ended. */
  private long changes;

  ReplicationPings(CommandSender to) {
    this.to = to;
  }

  /** Supervisors change a node's settings only if they enforce its guard. */
  synchronized void guardRead() {
    isGuarded = true;
  }

  /** Call it before CLIENT PAUSE, so that the pings stop before the pause is confirmed. */
  synchronized void suspend() {
    changes++;
    read(
        value -> {
          long period = isMarked(value) ? value - MARK : value;
          if (isMarked(period + MARK)) {
            suspendedPeriod = OptionalLong.of(period);
            set(period + MARK);
          }
        });
  }

  /** Call it before the pause ends, and before CONFIG REWRITE. */
  synchronized void resume() {
    changes++;
    suspendedPeriod.ifPresent(this::set);
    suspendedPeriod = OptionalLong.empty();
  }

  /**
   * Restores the period that a dead leader has left. Call it right behind a PUBLISH, which waits
   * until the pause of a living leader has ended.
   */
  synchronized void repair() {
    read(
        value -> {
          if (isMarked(value)) {
            suspendedPeriod = OptionalLong.empty();
            set(value - MARK);
            to.query(List.of("CONFIG", "REWRITE"), answer -> {});
          }
        });
  }

  private static boolean isMarked(long value) {
    return value > MARK && value < MARK + LONGEST_PERIOD;
  }

  private void read(LongConsumer then) {
    long changesBefore = changes;
    if (isGuarded) {
      to.query(List.of("CONFIG", "GET", PERIOD), answer -> received(answer, changesBefore, then));
    }
  }

  private synchronized void received(
      Answer<List<String>> answer, long changesBefore, LongConsumer then) {
    List<String> pair = answer.value().orElse(List.of());
    if (changes == changesBefore && pair.size() == 2 && pair.get(1).matches("\\d{1,10}")) {
      then.accept(Long.parseLong(pair.get(1)));
    }
  }

  private void set(long seconds) {
    to.query(List.of("CONFIG", "SET", PERIOD, Long.toString(seconds)), answer -> {});
  }
}
