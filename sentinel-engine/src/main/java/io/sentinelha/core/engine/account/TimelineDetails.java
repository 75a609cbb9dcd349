package io.sentinelha.core.engine.account;

import io.sentinelha.core.engine.Account.Cause;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.LinkView;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;

/** Formats the details of timeline entries: why a master is down, and which guard was set. */
final class TimelineDetails {

  private TimelineDetails() {}

  static String of(Cause cause, MonitoredMaster master, long now) {
    DataNode node = master.node();
    PrimarySettings settings = master.settings();
    LinkView link = node.link.view();
    if (cause == Cause.SILENCE && node.link.isAuthRejected()) {
      return "it has answered NOAUTH for "
          + (now - link.lastValidReply())
          + " ms: auth-pass is missing or wrong. It is running and still accepts writes"
          + " from authenticated clients";
    }
    return switch (cause) {
      case SILENCE ->
          "%s for %s ms (down-after %s ms), %s"
              .formatted(
                  cause.text(),
                  now - link.lastValidReply(),
                  settings.downAfterMillis(),
                  link.connected() ? "connection open" : "no connection");
      case REFUSED ->
          "%s for %s ms (%s ms needed)"
              .formatted(
                  cause.text(), node.link.refusedMillis(), settings.refusedDownAfterMillis());
      case ACTS_AS_REPLICA ->
          node.isFenced()
              ? "has no role, as after a restart"
              : cause.text() + " for " + (now - node.role.since) + " ms";
      case RESTART_TOO_LONG -> cause.text() + " (" + settings.rebootDownAfterMillis() + " ms)";
      case CAME_BACK_EMPTY, ORDERED, NO_TERM, UNSEEN, WENT_BACK, ISOLATED, SUPERSEDED ->
          cause.text();
    };
  }

  /** The guard that is sent with a promotion; empty if it is off. */
  static String of(Guard guard) {
    return guard.isOn()
        ? "with min-replicas-to-write %s, min-replicas-max-lag %s"
            .formatted(guard.minReplicas(), guard.maxLagSeconds())
        : "";
  }
}
