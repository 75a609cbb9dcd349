package io.sentinelha.core.runtime;

import io.sentinelha.core.engine.NodeInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which clients to disconnect from one demoted master. It has no clock and does no I/O: its
 * methods return the commands to send.
 *
 * <p>A demotion disconnects all clients, but a load balancer learns of it later and sends some of
 * them back. Most libraries then keep the connection in spite of READONLY errors. So whenever the
 * node's count of those errors rises, the clients whose last command was a write are disconnected
 * again. Clients that only read stay connected.
 *
 * <p>A writer is not recognizable if it uses scripts or transactions, or reads after each write. If
 * errors continue without a recognizable writer, a sweep disconnects every client that connected
 * soon after the demotion. Sweeps back off exponentially, because they also hit readers.
 */
final class StrandedClients {

  static final List<String> ERRORS = List.of("INFO", "errorstats");
  static final List<String> WRITE_COMMANDS = List.of("ACL", "CAT", "write");
  static final List<String> CLIENTS = List.of("CLIENT", "LIST", "TYPE", "normal");
  static final List<String> KILL_ALL = List.of("CLIENT", "KILL", "TYPE", "normal");

  /** How long after a demotion a balancer may still send clients to the node. */
  static final long BALANCER_LAG_MILLIS = 60_000;

  private static final long EARLY_POLL_MILLIS = 250;
  private static final long LATE_POLL_MILLIS = 2_000;
  private static final long REPLY_TIMEOUT_MILLIS = 5_000;

  /** More than one, because another supervisor may just have disconnected the writers. */
  private static final int RISES_BEFORE_FIRST_SWEEP = 3;

  /** Redis scans all its clients for each CLIENT KILL ID. */
  private static final int MAX_KILLS_BY_ID = 1_000;

  private final long lagEndsAt;
  private long pollAt;
  private long errors = Long.MAX_VALUE; // The first count includes earlier times as a replica.
  private Set<String> writeCommands = Set.of();
  private int unexplainedRises;
  private long risesBeforeSweep = RISES_BEFORE_FIRST_SWEEP;

  StrandedClients(long demotedAt) {
    this.lagEndsAt = demotedAt + BALANCER_LAG_MILLIS;
    this.pollAt = demotedAt;
  }

  List<List<String>> onTick(long now) {
    if (now < pollAt) {
      return List.of();
    }
    pollAt = now + REPLY_TIMEOUT_MILLIS;
    return List.of(ERRORS);
  }

  /**
   * @param reply empty if the node refused the command or is not connected
   */
  List<List<String>> onReply(long now, List<String> command, Optional<List<String>> reply) {
    if (command.equals(WRITE_COMMANDS)) {
      writeCommands = Set.copyOf(reply.orElse(List.of()));
      return List.of(CLIENTS);
    }
    if (command.equals(ERRORS) && reply.isPresent() && hasRisen(String.join("", reply.get()))) {
      return List.of(writeCommands.isEmpty() ? WRITE_COMMANDS : CLIENTS);
    }
    pollAt = now + (now < lagEndsAt ? EARLY_POLL_MILLIS : LATE_POLL_MILLIS);
    if (!command.equals(CLIENTS)) {
      return List.of();
    }
    if (reply.isEmpty()) { // The ACL that Redis Sentinel documents lacks CLIENT LIST.
      return isSweepDue() && now < lagEndsAt ? List.of(KILL_ALL) : List.of();
    }
    return disconnect(
        now,
        String.join("", reply.get())
            .lines()
            .map(ListedClient::parse)
            .filter(ListedClient::isApplication)
            .toList());
  }

  private boolean hasRisen(String errorStats) {

    long before = errors;
    errors = NodeInfo.parse(errorStats).clients().readOnlyErrors();
    return errors > before;
  }

  private List<List<String>> disconnect(long now, List<ListedClient> clients) {
    List<ListedClient> writers =
        clients.stream().filter(c -> writeCommands.contains(c.lastCommand())).toList();
    if (!writers.isEmpty()) {
      unexplainedRises = 0;
      return kill(now, writers);
    }
    return isSweepDue()
        ? kill(now, clients.stream().filter(c -> now - 1_000 * c.ageSeconds() < lagEndsAt).toList())
        : List.of();
  }

  private boolean isSweepDue() {
    if (++unexplainedRises < risesBeforeSweep) {
      return false;
    }
    unexplainedRises = 0;
    risesBeforeSweep *= 2;
    return true;
  }

  private List<List<String>> kill(long now, List<ListedClient> clients) {
    if (clients.size() > MAX_KILLS_BY_ID && now < lagEndsAt) {
      return List.of(KILL_ALL);
    }
    List<List<String>> commands = new ArrayList<>();
    for (ListedClient client : clients.subList(0, Math.min(clients.size(), MAX_KILLS_BY_ID))) {
      commands.add(List.of("CLIENT", "KILL", "ID", client.id()));
    }
    return List.copyOf(commands);
  }
}
