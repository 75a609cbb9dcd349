package io.sentinelha.cli.settings;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.ErrorReplyException;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.cli.client.Progress;
import io.sentinelha.cli.settings.ChangeReport.Result;
import io.sentinelha.cli.settings.NodeChange.Edit;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.TextValidator;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Applies changes to one process at a time, the master last, and verifies each before the next. At
 * the first surprise it takes back what it can. It saves only when all have passed, so that a
 * rejected change reaches no file.
 */
final class Rollout {

  private static final Duration INTERVAL = Duration.ofMillis(100);

  /** A replica connects again every second. */
  private static final Duration RELINK_TIMEOUT = Duration.ofSeconds(15);

  private record Applied(NodeChange change, Edit edit) {}

  private final ChangeReport report;
  private final Progress progress;
  private final boolean isForced;

  /** Whether some process has a change, or may have one. */
  private boolean hasChanged;

  private boolean testsNewLinks;

  /** The replica whose link this command has closed, until it is up again. */
  private Optional<GroupMember> disconnected = Optional.empty();

  Rollout(ChangeReport report, Progress progress, boolean isForced) {
    this.report = report;
    this.progress = progress;
    this.isForced = isForced;
  }

  /** For a setting that only a handshake uses: a link that is open proves nothing about it. */
  Rollout withNewLinks() {
    testsNewLinks = !isForced;
    return this;
  }

  /**
   * Returns whether every process has its change. One that cannot save it stops nothing, because
   * many servers have read-only files.
   *
   * @throws CommandFailedException if it stopped, and the group is as it was
   */
  boolean run(List<NodeChange> changes) {
    Deque<Applied> applied = new ArrayDeque<>();
    Deque<NodeChange> pending = new ArrayDeque<>(changes);
    List<NodeChange> postponed = new ArrayList<>();
    while (!pending.isEmpty()) {
      NodeChange change = pending.remove();
      try {
        change.member().refresh();
        // The role is read only now, because a failover may have happened since the survey.
        if (change.member().isMaster() && !pending.isEmpty() && !postponed.contains(change)) {
          postponed.add(change);
          pending.add(change);
        } else if (!change.edits().isEmpty()) {
          applyAndVerify(change, applied);
          if (testsNewLinks) {
            requireNewLink(change.member(), changes);
          }
        }
      } catch (IOException e) {
        stop(change.member(), e, applied);
        return false;
      }
    }
    hasChanged |= !applied.isEmpty();
    changes.forEach(this::save);
    return true;
  }

  private void applyAndVerify(NodeChange change, Deque<Applied> applied) throws IOException {
    GroupMember member = change.member();
    boolean wasLinked = isLinked(member.connection().info());
    for (Edit edit : change.edits()) {
      applied.push(new Applied(change, edit)); // Without a reply, it may have been applied.
      try {
        member.connection().call(edit.command());
      } catch (ErrorReplyException e) {
        applied.pop();
        throw e;
      }
    }
    if (!isForced) {
      member.requireNewConnection();
      if (wasLinked) {
        requireLink(member);
      }
    }
    if (member instanceof NodeState node) {
      new PersistenceWait(node, progress).after(change, isForced);
    }
  }

  /** Makes this replica connect again, or for a master, one of its replicas. */
  private void requireNewLink(GroupMember changed, List<NodeChange> all) throws IOException {
    for (GroupMember replica :
        changed.isMaster() ? all.stream().map(NodeChange::member).toList() : List.of(changed)) {
      replica.refresh();
      if (!replica.isMaster() && replica.connection().info().upstream().link().isUp()) {
        reconnect(replica);
        return;
      }
    }
  }

  private void reconnect(GroupMember replica) throws IOException {
    try {
      replica.connection().call("CLIENT", "KILL", "TYPE", "master");
    } catch (ErrorReplyException e) {
      throw new IOException(
          "a new link cannot be tested: " + e.getMessage() + ". --force skips the test", e);
    }
    disconnected = Optional.of(replica);
    try {
      requireLink(replica);
    } catch (IOException e) {
      throw new IOException(
          replica.address()
              + " could not connect to its master again; the logs of both have the reason",
          e);
    }
    disconnected = Optional.empty();
  }

  private void requireLink(GroupMember member) throws IOException {
    Poll poll = Poll.every(INTERVAL).atMost(RELINK_TIMEOUT);
    member.refresh();
    while (!isLinked(member.connection().info()) && !member.isMaster()) {
      progress.waiting("for " + member.address() + " to replicate again");
      if (!poll.awaitNext()) {
        throw new IOException("it has stopped replicating");
      }
      member.refresh();
    }
  }

  static boolean isLinked(NodeInfo info) {
    return info.upstream().link().up().equals(Optional.of(true)) || info.isSyncing();
  }

  private void stop(GroupMember culprit, IOException error, Deque<Applied> applied) {
    for (Applied one : applied) {
      if (one.edit().undo().isEmpty()) {
        hasChanged = true;
        save(one.change());
      } else if (!report.apply(one.change().member().address(), () -> undo(one))) {
        hasChanged = true;
      }
    }
    // A supervisor that changes a node's role also saves the settings that it has at that moment.
    applied.stream()
        .map(Applied::change)
        .distinct()
        .filter(Rollout::wasReconfigured)
        .forEach(change ->
            report.apply(change.member().address(), () -> change.member().save(change, progress)));
    // The old value does not help if it names a file that the operator has replaced.
    for (GroupMember replica : disconnected.stream().toList()) {
      hasChanged |= !report.apply(replica.address(), () -> requireLink(replica));
    }
    String why = report.reason(error);
    if (hasChanged) {
      report.record(culprit.address(), Result.FAILED, why);
      return;
    }
    boolean isRejected = error instanceof ErrorReplyException;
    throw new CommandFailedException(
        error instanceof ErrorReplyException reply && reply.isAccessDenied()
            ? CommandFailedException.ACCESS_DENIED
            : CommandFailedException.FAILED,
        TextValidator.visible(
            "nothing was changed: %s %s: %s"
                .formatted(
                    culprit.address(),
                    isRejected ? "rejected the value" : "did not pass the checks",
                    why)));
  }

  private static void undo(Applied one) throws IOException {
    GroupMember member = one.change().member();
    member.refresh();
    member.connection().call(one.edit().undo());
  }

  private static boolean wasReconfigured(NodeChange change) {
    GroupMember member = change.member();
    return !member
        .connection()
        .info()
        .upstream()
        .link()
        .master()
        .equals(member.surveyed().upstream().link().master());
  }

  private void save(NodeChange change) {
    GroupMember member = change.member();
    if (change.edits().isEmpty()) {
      try {
        member.refresh();
        member.save(change, progress);
      } catch (IOException e) {
        report.note(member.address(), "cannot save its settings");
      }
    } else if (report.apply(member.address(), member::refresh)) {
      report.save(member.address(), () -> member.save(change, progress));
    }
  }
}
