package io.sentinelha.cli.settings;

import io.sentinelha.cli.client.ErrorReplyException;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.cli.client.Progress;
import io.sentinelha.cli.settings.PersistenceState.Aof;
import java.io.IOException;
import java.time.Duration;

/**
 * Has a node write the file that it would load under new settings, before they are saved. A server
 * that finds no such file starts empty, and its replicas copy that. The waits have no time limit,
 * because they grow with the data.
 */
record PersistenceWait(NodeState node, Progress progress) {

  private static final Duration INTERVAL = Duration.ofMillis(100);
  private static final String ADVICE = "; see its log and its free disk space";

  /**
   * Follows a change that has been applied.
   *
   * @param isForced whether to go on without a snapshot if the node refuses the command for it
   */
  void after(NodeChange change, boolean isForced) throws IOException {
    boolean mayStartSnapshots = change.sets("save") && node.setting("save").isEmpty();
    boolean movesFiles = change.sets("dir") || change.sets("dbfilename");
    if (!change.sets("appendonly") && !mayStartSnapshots && !movesFiles) {
      return;
    }
    if (current("appendonly").equals("yes")) {
      if (change.sets("dir")) {
        start("BGREWRITEAOF", false);
      }
      if (change.sets("dir") || change.sets("appendonly")) {
        awaitAof();
      }
    } else if (!current("save").isEmpty()) {
      // A playbook repeats "appendonly no". After an interrupted run, the snapshot may be missing.
      boolean isRepeated =
          !mayStartSnapshots && !movesFiles && node.setting("appendonly").equals("no");
      if (isRepeated && state().hasSnapshot()) {
        return;
      }
      start("BGSAVE", isForced);
      if (awaitIdle("to write a snapshot").hasSnapshotFailed()) {
        throw new IOException("it cannot write a snapshot" + ADVICE);
      }
    }
  }

  /** CONFIG REWRITE also saves an {@code appendonly} that an interrupted run has turned on. */
  void beforeRewrite() throws IOException {
    if (state().lacksFirstAof()) {
      awaitAof();
    }
  }

  private void awaitAof() throws IOException {
    Poll poll = Poll.every(INTERVAL);
    PersistenceState start = state();
    for (Aof aof = start.aof(start); aof != Aof.COMPLETE; aof = state().aof(start)) {
      if (aof == Aof.FAILED) {
        throw new IOException("it cannot write its append-only file" + ADVICE);
      }
      progress.waiting("for " + node.address() + " to write its append-only file");
      poll.pause();
    }
  }

  private void start(String command, boolean isOptional) throws IOException {
    while (true) {
      awaitIdle("to finish writing a file");
      try {
        node.connection().call(command);
        return;
      } catch (ErrorReplyException e) {
        if (String.valueOf(e.getMessage()).matches(".*(in progress|process is active).*")) {
          Poll.every(INTERVAL).pause();
        } else if (isOptional) {
          return;
        } else {
          throw new IOException(
              "it must write its data first, but refuses %s (%s). --force goes on without a snapshot"
                  .formatted(command, e.getMessage()),
              e);
        }
      }
    }
  }

  private PersistenceState awaitIdle(String purpose) throws IOException {
    PersistenceState state = state();
    for (; state.isWriting(); state = state()) {
      progress.waiting("for " + node.address() + " " + purpose);
      Poll.every(INTERVAL).pause();
    }
    return state;
  }

  private String current(String setting) throws IOException {
    return node.connection().settings(setting).getOrDefault(setting, "");
  }

  private PersistenceState state() throws IOException {
    node.refresh();
    return new PersistenceState(node.connection().info());
  }
}
