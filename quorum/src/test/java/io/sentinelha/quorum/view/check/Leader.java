package io.sentinelha.quorum.view.check;

import io.sentinelha.quorum.view.Member;
import io.sentinelha.quorum.view.Position;
import io.sentinelha.quorum.view.ReplicaSet;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.quorum.view.View;
import io.sentinelha.quorum.view.ViewChange;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The supervisor that leads one term. It keeps the last report of each server, and may act on any
 * subset of them at any later time, which covers lost and delayed reports and commands.
 */
final class Leader {

  /** The LEAD command. It goes to an address, so another server may receive it. */
  record Lead(int server, String id, View view, Position position) {}

  /** The position that a fetch from this address must cover. */
  record Source(int server, Position position) {}

  /** Every command that the reports justify. */
  record Commands(Set<Lead> leads, Set<Source> sources) {}

  /**
   * What a leader decides from.
   *
   * @param reports by address
   * @param known every server that existed before the first promise, which is the most that a
   *     leader can know
   * @param remembered what the leader and its voters had saved by then
   * @param seesAllServers whether it would create the group with all servers. That is assumed until
   *     the supervisors have saved a view; later it takes any that happen to answer
   */
  record Inputs(
      Map<String, Report> reports,
      Set<Member> known,
      Optional<View> remembered,
      boolean seesAllServers) {

    static final Inputs NONE = new Inputs(Map.of(), Set.of(), Optional.empty(), false);

    /** Of three supervisors, a leader hears two, so one that forgets hides nothing from it. */
    static Inputs atElection(GroupState state) {
      Optional<View> heard = state.remembered.filter(view -> state.forgetful < 2);
      return new Inputs(Map.of(), state.existing, heard, state.remembered.isEmpty());
    }

    Inputs with(int server, Report report) {
      Map<String, Report> all = new HashMap<>(reports);
      all.put(Server.address(server), report);
      return new Inputs(Map.copyOf(all), known, remembered, seesAllServers);
    }
  }

  final Term term;
  final Inputs inputs;

  /** The one LEAD of this term, once a server has accepted it. It may be delivered again. */
  final @Nullable Lead sent;

  /** The log with which the master of this term started. */
  final String startLog;

  private @Nullable Commands commands;

  Leader(Term term, Inputs inputs, @Nullable Lead sent, String startLog) {
    this.term = term;
    this.inputs = inputs;
    this.sent = sent;
    this.startLog = startLog;
  }

  Leader with(int server, Report report, GroupState state) {
    Inputs before = inputs.reports().isEmpty() ? Inputs.atElection(state) : inputs;
    return new Leader(term, before.with(server, report), sent, startLog);
  }

  Leader withoutReports() {
    return new Leader(term, Inputs.NONE, sent, startLog);
  }

  Commands commands(ReplicaSet initial, Map<List<Object>, Commands> cache) {
    if (commands == null) {
      commands = cache.computeIfAbsent(List.of(term, inputs), _ -> decide(initial));
    }
    return commands;
  }

  private Commands decide(ReplicaSet initial) {
    Commands all = new Commands(new LinkedHashSet<>(), new LinkedHashSet<>());
    Map<String, Report> reports = inputs.reports();
    List<String> addresses = reports.keySet().stream().sorted().toList();
    for (int subset = 1; subset < 1 << addresses.size(); subset++) {
      // The order of the reports breaks ties, so each report comes first once.
      for (int first = 0; first < addresses.size(); first++) {
        Map<String, Report> chosen = new LinkedHashMap<>();
        for (int i = 0; i < addresses.size(); i++) {
          int at = (first + i) % addresses.size();
          if ((subset >> at & 1) != 0) {
            chosen.put(addresses.get(at), reports.get(addresses.get(at)));
          }
        }
        if ((subset >> first & 1) != 0) {
          ReplicaSet set = inputs.seesAllServers() ? initial : setOf(chosen, initial);
          addCommands(
              new ViewChange(term, chosen, inputs.remembered(), set, inputs.known()), chosen, all);
        }
      }
    }
    return all;
  }

  private static ReplicaSet setOf(Map<String, Report> reports, ReplicaSet initial) {
    List<Member> members =
        reports.entrySet().stream()
            .sorted(Map.Entry.comparingByKey())
            .map(entry -> new Member(entry.getValue().id(), entry.getKey()))
            .toList();
    return members.size() < initial.writeQuorum()
        ? initial
        : new ReplicaSet(initial.syncReplicas(), members);
  }

  private static void addCommands(ViewChange change, Map<String, Report> chosen, Commands all) {
    if (change.setWithoutQuorum().isPresent()) {
      return;
    }
    chosen.forEach((address, report) -> {
      int server = Server.indexOf(address);
      if (change.source().equals(Optional.of(report))) {
        all.sources().add(new Source(server, report.position()));
      }
      if (change.isUpToDate(report)) {
        all.leads().add(new Lead(server, report.id(), change.nextView(), report.position()));
      }
    });
  }
}
