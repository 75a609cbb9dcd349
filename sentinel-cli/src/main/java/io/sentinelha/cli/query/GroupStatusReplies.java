package io.sentinelha.cli.query;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.core.engine.Endpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The status replies of all supervisors of a group.
 *
 * @param reports the contacted supervisor's comes first
 * @param silent the error for each supervisor that gave no status, by address
 */
record GroupStatusReplies(
    List<SupervisorStatusReply> reports, Map<String, CommandFailedException> silent) {

  /** A peer that hangs must not hold up the report. */
  private static final Duration PEER_TIMEOUT = Duration.ofSeconds(5);

  /** One master as one supervisor sees it. */
  record SupervisorMasterView(SupervisorStatusReply reply, GroupStatus master) {

    String supervisor() {
      return reply.address();
    }

    String zone() {
      return reply.status().zone();
    }
  }

  /** Queries one supervisor, and then all its peers in parallel. */
  static GroupStatusReplies of(SupervisorClient first, Optional<String> nameOrPattern) {
    Optional<String> master = nameOrPattern.filter(text -> !MasterPattern.isPattern(text));
    SupervisorStatusReply whole = SupervisorStatusReply.of(first, master);
    UnaryOperator<SupervisorStatusReply> selection =
        master.equals(nameOrPattern)
            ? UnaryOperator.identity()
            : MasterPattern.of(nameOrPattern.orElseThrow(), whole)::select;
    SupervisorStatusReply own = selection.apply(whole);
    Map<String, CommandFailedException> silent = new ConcurrentSkipListMap<>();
    List<CompletableFuture<Optional<SupervisorStatusReply>>> asked =
        own.masters().stream()
            .flatMap(m -> m.supervisors().stream())
            .map(GroupStatus.Peer::address)
            .distinct()
            .sorted()
            .map(address ->
                CompletableFuture.supplyAsync(
                    () -> fetch(first, address, master, own, silent).map(selection),
                    work -> new Thread(work, "ask").start()))
            .toList();
    return new GroupStatusReplies(
        Stream.concat(Stream.of(own), asked.stream().flatMap(answer -> answer.join().stream()))
            .toList(),
        silent);
  }

  private static Optional<SupervisorStatusReply> fetch(
      SupervisorClient first,
      String address,
      Optional<String> master,
      SupervisorStatusReply own,
      Map<String, CommandFailedException> silent) {
    SupervisorClient peer = first.at(Endpoint.parse(address).orElse(Endpoint.NOWHERE));
    try {
      // Beside a supervisor, a Redis Sentinel would differ in every setting that it lacks.
      return Optional.of(
          SupervisorStatusReply.of(peer, master, PEER_TIMEOUT, own.comesFromRedisSentinel()));
    } catch (CommandFailedException e) {
      silent.put(address, e);
      return Optional.empty();
    }
  }

  /** The supervisors without a status that no other one reports as down. */
  List<String> unchecked() {
    Set<String> down =
        reports.stream()
            .flatMap(report -> report.masters().stream())
            .flatMap(master -> master.supervisors().stream())
            .filter(GroupStatus.Peer::isDown)
            .map(GroupStatus.Peer::address)
            .collect(Collectors.toSet());
    return silent.keySet().stream().filter(address -> !down.contains(address)).toList();
  }

  /** Returns the views of each master, the one with the highest epoch first. */
  Map<String, List<SupervisorMasterView>> views() {
    Map<String, List<SupervisorMasterView>> all = new LinkedHashMap<>();
    for (SupervisorStatusReply report : reports) {
      for (GroupStatus master : report.masters()) {
        all.computeIfAbsent(master.name(), name -> new ArrayList<>())
            .add(new SupervisorMasterView(report, master));
      }
    }
    all.values().forEach(views -> views.sort(Comparator.comparingLong(s -> -s.master.epoch())));
    return all;
  }
}
