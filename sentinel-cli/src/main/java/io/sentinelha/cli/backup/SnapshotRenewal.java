package io.sentinelha.cli.backup;

import io.sentinelha.cli.client.Connection;
import io.sentinelha.cli.client.ErrorReplyException;
import io.sentinelha.cli.client.GroupAddresses;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.cli.client.ProgressBar;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeFacts.Outcome;
import io.sentinelha.core.engine.NodeFacts.Persistence;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes a restore survive a power cut. FLUSHALL has emptied each node's snapshot, and its next save
 * point may be an hour away.
 */
record SnapshotRenewal(GroupAddresses addresses, Duration timeout, ProgressBar bar) {

  private static final Duration POLL = Duration.ofMillis(50);

  /** Saves one node after the other, and returns the problems. */
  List<String> run(List<Endpoint> nodes) {
    List<String> problems = new ArrayList<>();
    for (Endpoint address : nodes) {
      try (NodeConnection node = addresses.supervisor().openDataNode(address)) {
        renew(SurveyedNode.of(node)).ifPresent(why -> problems.add(unsaved(address, why)));
      } catch (ErrorReplyException e) {
        bar.note(
            "warning: %s refused BGSAVE (%s), so it saves the data only at its next save point"
                .formatted(address, Connection.reason(e)));
      } catch (IOException e) {
        problems.add(unsaved(address, Connection.reason(e)));
      }
    }
    return problems;
  }

  private static String unsaved(Endpoint node, String why) {
    return "%s has not saved the data (%s), and would lose it in a crash; see its log"
        .formatted(node, why);
  }

  private Optional<String> renew(SurveyedNode surveyed) throws IOException {
    NodeConnection node = surveyed.connection();
    Persistence state = persistence(node);
    if (state.aof().isOn()) {
      return state.aof().lastWrite() == Outcome.OK
          ? Optional.empty()
          : Optional.of("it cannot write its append-only file");
    }
    if (surveyed.settings().isEmpty()) {
      bar.note("warning: " + node.address() + " was not asked to save: it refused CONFIG GET");
    }
    if (surveyed.setting("save").isBlank()) {
      return Optional.empty();
    }
    bar.note("saving a snapshot on " + node.address());
    Poll poll = Poll.every(POLL).atMost(timeout);
    // A save that is under way may have begun before the last key.
    while (!start(node)) {
      if (!poll.awaitNext()) {
        return Optional.of("another save outlasted --timeout");
      }
    }
    for (state = persistence(node); state.snapshots().isSaving(); state = persistence(node)) {
      if (!poll.awaitNext()) {
        return Optional.of("its save outlasted --timeout");
      }
    }
    return state.snapshots().lastSave() == Outcome.OK
        ? Optional.empty()
        : Optional.of("BGSAVE failed");
  }

  /** Returns false if another child process is in the way. */
  private static boolean start(NodeConnection node) throws IOException {
    try {
      node.call("BGSAVE");
    } catch (ErrorReplyException e) {
      String error = Connection.reason(e);
      if (e.isAccessDenied() || error.startsWith("ERR unknown command")) {
        throw e;
      }
      if (error.contains("in progress") || error.contains("child process")) {
        return false;
      }
      throw new IOException("BGSAVE failed: " + error, e);
    }
    return true;
  }

  private static Persistence persistence(NodeConnection node) throws IOException {
    return NodeInfo.parse(RespClient.text(node.call("INFO", "persistence"))).persistence();
  }
}
