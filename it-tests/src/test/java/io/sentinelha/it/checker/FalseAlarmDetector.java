package io.sentinelha.it.checker;

import io.sentinelha.it.checker.FailoverEventFeed.PublishedEvent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Finds supervisors that mark a master as down although it answers. It pings every server itself,
 * as an independent measure of availability.
 */
final class FalseAlarmDetector implements AutoCloseable {

  private static final String SWITCH = "+switch-master";
  private static final int PING_MILLIS = 50;

  private final CheckerRun run;
  private final long downAfterNanos;
  private final FailoverEventFeed feed;
  private final List<PublishedEvent> events = new ArrayList<>();
  private final Map<GroupProcess, NavigableSet<Long>> replies = new ConcurrentHashMap<>();
  private final ScheduledExecutorService pings =
      Executors.newScheduledThreadPool(NamespaceGroup.SIZE);

  @SuppressWarnings("FutureReturnValueIgnored") // A ping throws nothing.
  FalseAlarmDetector(CheckerRun run) {
    this.run = run;
    this.downAfterNanos = run.spec().downAfter().toNanos();
    this.feed = new FailoverEventFeed(run, List.of("+sdown", "+odown", SWITCH));
    for (GroupProcess server : run.group().servers()) {
      pings.scheduleWithFixedDelay(() -> ping(server), 0, PING_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /** Any reply counts, including an error. */
  private void ping(GroupProcess server) {
    try {
      server.call("PING");
      repliesOf(server).add(run.now());
    } catch (IOException e) {
      // The server is down or paused, which shows as a gap between its replies.
    }
  }

  private NavigableSet<Long> repliesOf(GroupProcess server) {
    return replies.computeIfAbsent(server, _ -> new ConcurrentSkipListSet<>());
  }

  /** Whether two down-after periods have passed without an event; a false alarm shows by then. */
  boolean isQuietSince(long time) {
    events.addAll(feed.takePending());
    long lately = run.now() - 2 * downAfterNanos;
    return lately > time && events.stream().allMatch(event -> event.time() < lately);
  }

  /**
   * Fails the run for each false alarm since the last call.
   *
   * @param restarted a master that may have lost its data. Until it is promoted again, it is right
   *     to replace it although it answers, because the replicas have more data.
   */
  void check(Optional<GroupProcess> restarted) {
    events.addAll(feed.takePending());
    boolean isPromotedAgain = false;
    for (PublishedEvent event : events) {
      boolean isRestarted = restarted.equals(Optional.of(event.server()));
      if (event.channel().equals(SWITCH)) {
        isPromotedAgain |= isRestarted;
      } else if ((!isRestarted || isPromotedAgain)
          && longestSilenceBefore(event) < downAfterNanos / 2) {
        run.fail("false alarm: " + event);
      }
    }
    events.clear();
  }

  private long longestSilenceBefore(PublishedEvent event) {
    long longest = 0;
    long last = event.time() - downAfterNanos;
    for (long reply : repliesOf(event.server()).subSet(last, event.time())) {
      longest = Math.max(longest, reply - last);
      last = reply;
    }
    return Math.max(longest, event.time() - last);
  }

  @Override
  public void close() {
    pings.shutdownNow();
    feed.close();
  }
}
