package io.sentinelha.resp.server;

import io.sentinelha.resp.server.loop.Scheduler;
import java.util.HashSet;
import java.util.Set;

/** CLIENT PAUSE: commands wait, so that nothing changes under whoever watches the offsets. */
public final class Pause {

  private final CommandServer server;
  private long until;
  private boolean all;
  private final Set<Object> holders = new HashSet<>();
  private Scheduler.Scheduled timer = () -> {};

  Pause(CommandServer server) {
    this.server = server;
  }

  /**
   * Pauses, or prolongs a pause; the stricter kind and the later end win.
   *
   * @param everything whether reads wait too
   */
  public void begin(long untilMillis, boolean everything) {
    all = everything || (isActive() && all);
    until = Math.max(until, untilMillis);
    timer.cancel();
    timer = server.scheduler().after(Math.max(0, until - server.now()), this::end);
  }

  /** Ends the pause, but for who holds writes. */
  public void end() {
    timer.cancel();
    timer = () -> {};
    until = 0;
    all = false;
    server.resumePaused();
  }

  /** Writes wait until {@link #release}, whatever clients say: a change of roles, the end. */
  public void hold(Object holder) {
    holders.add(holder);
  }

  /** See {@link #hold}. */
  public void release(Object holder) {
    if (holders.remove(holder)) {
      server.resumePaused();
    }
  }

  /** Whether a client has ordered it. */
  public boolean isOrdered() {
    return until > 0;
  }

  public boolean isActive() {
    return until > 0 || !holders.isEmpty();
  }

  boolean holds(Client client, boolean writes) {
    if (!isActive() || client.attachment(LinkRole.class) != null) {
      return false;
    }
    return all || writes;
  }
}
