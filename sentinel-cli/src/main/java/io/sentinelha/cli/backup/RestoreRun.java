package io.sentinelha.cli.backup;

import io.sentinelha.cli.backup.RestoreLog.Checkpoint;
import io.sentinelha.cli.client.Amounts;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Connection;
import io.sentinelha.cli.client.ErrorReplyException;
import io.sentinelha.cli.client.GroupAddresses;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.cli.client.ProgressBar;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.server.rdb.RdbScanner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Carries a restore through failovers, until the current master has the whole file. */
final class RestoreRun implements RestoreSession.Listener {

  /**
   * A restore that reached the end of the file.
   *
   * @param nodes those that have the data, the master last
   * @param problems why the group may still differ from the file; empty if every node has it all
   */
  record Result(long restored, long kept, List<Endpoint> nodes, List<String> problems) {}

  /** Replies of a master that is being replaced, is starting, or waits for its replicas. */
  private static final Set<String> TEMPORARY_ERRORS =
      Set.of("READONLY", "NOREPLICAS", "UNCONFIRMED", "UNBLOCKED", "LOADING", "MASTERDOWN", "BUSY");

  private static final Duration RETRY = Duration.ofMillis(250);
  private static final Duration CATCH_UP = Duration.ofSeconds(10);
  private static final int MAX_NAMED_KEYS = 5;

  private final RestorePlan plan;
  private final Optional<Path> keptSource;
  private final RestoreScope scope;
  private final GroupAddresses addresses;
  private final Duration timeout;
  private final ProgressBar bar;
  private final RestoreLog log = new RestoreLog();
  private final Set<String> rejectedKeys = new LinkedHashSet<>();

  /** The count of evicted keys that each server process had when it was first used. */
  private final Map<String, Long> evictedBefore = new LinkedHashMap<>();

  /** When the master last answered a batch, or the command had other work than waiting. */
  private volatile long activeAt = System.nanoTime();

  /** Whether a master has answered a new batch since the last failure. */
  private boolean hasAdvanced = true;

  private volatile long answeredKeys;
  private volatile boolean isSent;

  private long furthestPart;

  /** The kept source is another name of a file that a server may replace during the restore. */
  RestoreRun(
      RestorePlan plan,
      Optional<Path> keptSource,
      GroupAddresses addresses,
      Duration timeout,
      ProgressBar bar) {
    this.plan = plan;
    this.keptSource = keptSource;
    this.scope = plan.scope();
    this.addresses = addresses;
    this.timeout = timeout;
    this.bar = bar;
  }

  /** What to tell the operator if the restore ends now. May be called from any thread. */
  String incomplete() {
    if (isSent) {
      return "All keys are restored, but some nodes save them only at their next save point.";
    }
    return ("The restore is incomplete: %s of %s were confirmed, and more may have been written.%s"
            + " Run the command again%s.%s")
        .formatted(
            Amounts.number(answeredKeys),
            Amounts.keys(plan.contents().keys()),
            scope.flushes() ? " The former keys may already be deleted." : "",
            scope.replaces() || scope.pattern().isPresent() ? "" : " with --replace",
            keptSource
                .map(path -> " If a server has replaced the file, use " + path + " instead.")
                .map(TextValidator::visible)
                .orElse(""));
  }

  Result run() {
    String reported = "";
    Poll retries = Poll.every(RETRY).atMost(timeout);
    while (true) {
      String obstacle;
      try {
        return saved(attempt(addresses.master()));
      } catch (IOException e) {
        obstacle = String.valueOf(e.getMessage());
      } catch (CommandFailedException e) {
        if (e.status() != CommandFailedException.UNREACHABLE) {
          throw new CommandFailedException(e.status(), e.text() + "\n" + incomplete());
        }
        obstacle = e.text();
      }
      if (hasAdvanced) {
        retries.restart();
        hasAdvanced = false;
      }
      if (retries.isOver()) {
        throw new CommandFailedException(
            "gave up after --timeout: " + obstacle + "\n" + incomplete());
      }
      if (!obstacle.equals(reported)) {
        bar.note(obstacle + "; waiting for a master that accepts writes");
        reported = obstacle;
      }
      retries.pause();
    }
  }

  /** Keys that --match brings back are ordinary writes, and not worth a snapshot of all data. */
  private Result saved(Result result) {
    List<String> problems = new ArrayList<>(result.problems());
    if (scope.pattern().isEmpty()) {
      isSent = true;
      problems.addAll(new SnapshotRenewal(addresses, timeout, bar).run(result.nodes()));
    }
    return new Result(result.restored(), result.kept(), result.nodes(), problems);
  }

  /** Throws an IOException that names the master if another attempt may succeed. */
  private Result attempt(Endpoint address) throws IOException {
    try (NodeConnection master = addresses.supervisor().openDataNode(address)) {
      if (!master.isMaster() || master.info().isLoading()) {
        throw new IOException("it is a replica, or still loading");
      }
      activeAt = System.nanoTime();
      MasterWatchdog watchdog =
          MasterWatchdog.start(
              addresses, master, () -> System.nanoTime() - activeAt > timeout.toNanos());
      try {
        Result result = verify(master, send(master));
        if (watchdog.isReplaced()) {
          throw new IOException("it is no longer the master");
        }
        return result;
      } catch (IOException e) {
        throw watchdog.verdict().map(IOException::new).orElse(e);
      } finally {
        watchdog.stop();
      }
    } catch (IOException e) {
      if (e instanceof ErrorReplyException reply && !TEMPORARY_ERRORS.contains(reply.code())) {
        throw NodeConnection.failure("the master " + address, e);
      }
      throw new IOException(address + ": " + Connection.reason(e), e);
    }
  }

  private Checkpoint send(NodeConnection master) throws IOException {
    evictedBefore.putIfAbsent(runId(master), master.info().keyspace().evictedKeys());
    log.rewindTo(master.info());
    RestoreSession session = new RestoreSession(plan, master, this, System::nanoTime);
    Optional<Checkpoint> last = log.last();
    return session.send(last.isPresent() ? last.get() : session.prepare());
  }

  private static String runId(NodeConnection node) {
    return node.info().runId();
  }

  @Override
  public void onSkip() {
    activeAt = System.nanoTime();
  }

  @Override
  public void onPart(long offset) {
    activeAt = System.nanoTime();
    hasAdvanced |= offset > furthestPart;
    furthestPart = Math.max(furthestPart, offset);
    bar.update(offset);
  }

  @Override
  public void onCheckpoint(Checkpoint checkpoint) {
    activeAt = System.nanoTime();
    if (checkpoint.offset() > log.last().map(Checkpoint::offset).orElse(0L)) {
      hasAdvanced = true;
    }
    log.add(checkpoint);
    answeredKeys = checkpoint.restored();
    bar.update(checkpoint.offset());
  }

  @Override
  public void onRejected(RdbScanner.Key key) {
    if (rejectedKeys.size() < MAX_NAMED_KEYS) {
      rejectedKeys.add(BackupContents.quoted(key));
    }
  }

  private Result verify(NodeConnection master, Checkpoint end) throws IOException {
    List<String> problems = new ArrayList<>();
    List<Endpoint> nodes = new ArrayList<>();
    for (Endpoint node : replicasOf(master, problems)) {
      try (NodeConnection replica = addresses.supervisor().openDataNode(node)) {
        if (end.position().awaitOn(replica, CATCH_UP)) {
          nodes.add(node);
        } else {
          problems.add(node + " does not have all of it yet; see 'sentinel status'");
        }
      } catch (IOException e) {
        problems.add(
            "%s could not be reached (%s); it gets the data when it replicates again"
                .formatted(node, Connection.reason(e)));
      }
      activeAt = System.nanoTime();
    }
    long evicted = evictedOn(master);
    if (evicted > 0) {
      problems.add(
          "the master evicted %s meanwhile; raise maxmemory, and restore again"
              .formatted(Amounts.keys(evicted)));
    }
    if (end.rejected() > 0) {
      problems.add(
          "the master could not decode %s, such as %s"
              .formatted(Amounts.keys(end.rejected()), String.join(", ", rejectedKeys)));
    }
    nodes.add(master.address());
    return new Result(end.restored(), end.kept(), nodes, problems);
  }

  /** Connects again, because the wait for the replicas can outlast the master's idle timeout. */
  private long evictedOn(NodeConnection master) throws IOException {
    try (NodeConnection again = addresses.supervisor().openDataNode(master.address())) {
      if (!again.isMaster()) {
        throw new IOException("it is no longer the master");
      }
      if (!runId(again).equals(runId(master))) {
        throw new IOException("it has restarted");
      }
      return again.info().keyspace().evictedKeys() - evictedBefore.getOrDefault(runId(again), 0L);
    }
  }

  private List<Endpoint> replicasOf(NodeConnection master, List<String> problems) {
    try {
      return addresses.nodes().stream().filter(node -> !node.equals(master.address())).toList();
    } catch (CommandFailedException e) {
      problems.add("the replicas were not checked: " + e.text());
      return List.of();
    }
  }
}
