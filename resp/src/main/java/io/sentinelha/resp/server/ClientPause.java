package io.sentinelha.resp.server;

import io.sentinelha.resp.server.loop.TaskScheduler;
import java.util.HashSet;
import java.util.Set;

/** Suspends writes or all commands, for CLIENT PAUSE, role changes and shutdown. */
public final class ClientPause {

  private final CommandServer server;
  private long until;
  private boolean all;
  private final Set<Object> holders = new HashSet<>();
  private TaskScheduler.Scheduled timer = () -> {};

  ClientPause(CommandServer server) {
    this.server = server;
  }

  /**
   * Starts or extends a pause. The stricter mode and the later deadline win.
   *
   * @param everything whether reads wait too
   */
  public void begin(long untilMillis, boolean everything) {
    all = everything || (isActive() && all);
    until = Math.max(until, untilMillis);
    timer.cancel();
    timer = server.scheduler().after(Math.max(0, until - server.now()), this::end);
  }

  /** Ends CLIENT PAUSE. Writes stay paused if {@link #hold} is in effect. */
  public void end() {
    timer.cancel();
    timer = () -> {};
    until = 0;
    all = false;
    server.clients().resumePaused();
  }

  /** Pauses writes until {@link #release}, regardless of CLIENT UNPAUSE. */
  public void hold(Object holder) {
    holders.add(holder);
  }

  public void release(Object holder) {
    if (holders.remove(holder)) {
      server.clients().resumePaused();
    }
  }

  /** Whether CLIENT PAUSE is in effect. */
  public boolean isRequestedByClient() {
    return until > 0;
  }

  public boolean isActive() {
    return until > 0 || !holders.isEmpty();
  }

  boolean holds(ServerClient client, boolean writes) {
    return isActive() && client.attachment(LinkRole.class) == null && (all || writes);
  }
}
