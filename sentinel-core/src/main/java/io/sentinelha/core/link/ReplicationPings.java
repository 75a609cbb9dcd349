package io.sentinelha.core.link;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.sentinelha.core.engine.Endpoint;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a guarded master from pinging its replicas while its writes are paused.
 *
 * <p>Valkey and Redis 7 ping during CLIENT PAUSE. A ping that follows the promotion puts the other
 * nodes ahead of the new master. They then need a full sync, and the guard refuses writes until it
 * ends. No data depends on this class, so it ignores refusals.
 */
final class ReplicationPings {

  private static final Logger log = LoggerFactory.getLogger(ReplicationPings.class);
  private static final String PERIOD = "repl-ping-replica-period";

  /** It is added to the period, so that any supervisor can restore the operator's value. */
  private static final long MARK = 1_000_000_000;

  /** A longer period has practically turned pings off already. */
  private static final long LONGEST_PERIOD = 1_000_000;

  private final Endpoint node;
  private final CommandSender to;
  private boolean isGuarded;
  private OptionalLong suspendedPeriod = OptionalLong.empty();

  /** A reading is out of date once a pause has begun or ended. */
  private long changes;

  ReplicationPings(Endpoint node, CommandSender to) {
    this.node = node;
    this.to = to;
  }

  /** Supervisors change a node's settings only if they enforce its guard. */
  synchronized void guardRead() {
    isGuarded = true;
  }

  /** Call it before CLIENT PAUSE, so that the pings stop before the pause is confirmed. */
  synchronized void suspend(long pauseMillis) {
    changes++;
    read(
        "repl-*",
        settings -> {
          long value = number(settings, PERIOD);
          long period = isMarked(value) ? value - MARK : value;
          // Replicas that hear nothing for repl-timeout disconnect.
          long spareSeconds = number(settings, "repl-timeout") - period;
          if (isMarked(period + MARK) && SECONDS.toMillis(spareSeconds) > pauseMillis) {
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
        PERIOD,
        settings -> {
          long value = number(settings, PERIOD);
          if (isMarked(value)) {
            suspendedPeriod = OptionalLong.empty();
            log.atInfo()
                .addKeyValue("node", node)
                .log("Restoring {} {}, after an interrupted switchover", PERIOD, value - MARK);
            set(value - MARK);
            to.query(List.of("CONFIG", "REWRITE"), answer -> {});
          }
        });
  }

  private static boolean isMarked(long value) {
    return value > MARK && value < MARK + LONGEST_PERIOD;
  }

  /** A setting's value in the reply to CONFIG GET; 0 if it is missing. */
  private static long number(List<String> settings, String name) {
    int at = settings.indexOf(name) + 1;
    String value = at > 0 && at < settings.size() ? settings.get(at) : "";
    return value.matches("\\d{1,10}") ? Long.parseLong(value) : 0;
  }

  private void read(String pattern, Consumer<List<String>> then) {
    long changesBefore = changes;
    if (isGuarded) {
      to.query(List.of("CONFIG", "GET", pattern), answer -> received(answer, changesBefore, then));
    }
  }

  private synchronized void received(
      Answer<List<String>> answer, long changesBefore, Consumer<List<String>> then) {
    if (changes == changesBefore) {
      answer.value().ifPresent(then);
    }
  }

  private void set(long seconds) {
    to.query(List.of("CONFIG", "SET", PERIOD, Long.toString(seconds)), answer -> {});
  }
}
