package io.sentinelha.proxy;

import io.sentinelha.proxy.routing.Backend;
import io.sentinelha.proxy.session.LinkLoss;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Finds out why one server has closed the connections of clients, from the first report that it
 * gives afterwards. If it is the same process in the same role, closing was its decision.
 */
final class CloseInquiries {
  /** How long after a role change the closing of connections is taken for a part of it. */
  static final long SWITCH_MILLIS = 2_000;

  /** A client's connection that was opened at {@code openedAt} has been closed by the server. */
  record Inquiry(Backend server, long openedAt, Consumer<LinkLoss> then) {}

  private final List<Inquiry> waiting = new ArrayList<>();
  private final List<Inquiry> asked = new ArrayList<>();
  private String role = "";
  private long roleChangedAt = Long.MIN_VALUE;
  private long connectedAt;

  void add(Inquiry inquiry) {
    waiting.add(inquiry);
  }

  boolean needsReport() {
    return !waiting.isEmpty();
  }

  void onConnected(long now) {
    connectedAt = now;
  }

  void onReportRequested() {
    asked.addAll(waiting);
    waiting.clear();
  }

  /**
   * @param reportedRole the role, with the master's address for a replica; empty if INFO is refused
   */
  void onReport(Backend server, String reportedRole, long now) {
    if (!reportedRole.isEmpty()) {
      roleChangedAt = role.isEmpty() || role.equals(reportedRole) ? roleChangedAt : now;
      role = reportedRole;
    }
    for (Inquiry inquiry : asked) {
      long since = Math.max(inquiry.openedAt, now - SWITCH_MILLIS);
      // Without INFO, the only evidence is that a crash or a role change closes every connection.
      if (!server.equals(inquiry.server) || (reportedRole.isEmpty() && connectedAt > since)) {
        inquiry.then.accept(LinkLoss.CRASH);
      } else {
        inquiry.then.accept(roleChangedAt >= since ? LinkLoss.SWITCH : LinkLoss.DISMISSED);
      }
    }
    asked.clear();
  }

  /** No report will come. */
  void answerAll(LinkLoss loss) {
    onReportRequested();
    asked.forEach(inquiry -> inquiry.then.accept(loss));
    asked.clear();
  }
}
