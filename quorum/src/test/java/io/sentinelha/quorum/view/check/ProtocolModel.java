package io.sentinelha.quorum.view.check;

import io.sentinelha.quorum.view.Member;
import io.sentinelha.quorum.view.Position;
import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.RankHistory.Entry;
import io.sentinelha.quorum.view.ReplicaSet;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.ServerState;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.quorum.view.View;
import io.sentinelha.quorum.view.ViewChange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The environment of the protocol: which steps are possible in a state, and the invariants.
 *
 * <p>Three reductions keep the model small. A master receives an acknowledgement, and confirms, as
 * soon as the replica has the write: a later arrival could only confirm less, and the invariant
 * does not depend on when a write was confirmed. Replication links have no state: a promise closes
 * them, so whatever a delayed stream delivers could have been delivered at once. A leader decides
 * when its command arrives, from reports of any age.
 *
 * <p>A write also stands for a held read, or for a write that changes nothing: each appends a PING
 * to the stream, and is answered when that is confirmed.
 */
final class ProtocolModel {

  private final Bounds bounds;
  private final ReplicaSet initialSet;
  private final Map<List<Object>, Leader.Commands> commandCache = new HashMap<>();

  ProtocolModel(Bounds bounds) {
    this.bounds = bounds;
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < bounds.members(); i++) {
      members.add(new Member(Server.address(i) + "0", Server.address(i)));
    }
    this.initialSet = new ReplicaSet(bounds.syncReplicas(), members);
  }

  GroupState initial() {
    Leader[] leaders =
        bounds.terms().stream()
            .map(t -> new Leader(t, Leader.Inputs.NONE, null, ""))
            .toArray(Leader[]::new);
    GroupState state = new GroupState(new Server[bounds.servers()], leaders);
    for (int i = 0; i < bounds.servers(); i++) {
      state.servers[i] = emptyServer(state, i, 0);
    }
    if (bounds.established()) {
      Server master = state.servers[0];
      View view = new View(1, new Term(1, 0), 0, List.of(initialSet));
      master.state = master.state.promise(view.term()).orElseThrow();
      master.state = master.state.lead(view, true, master.data.position()).orElseThrow();
      for (int i = 1; i < (bounds.isSpareEmpty() ? bounds.members() : bounds.servers()); i++) {
        follow(state, state.servers[i], master);
      }
      state.remembered = Optional.of(view);
    }
    if (allows(state, Action.RESTART_ALL)) {
      Arrays.stream(state.servers).forEach(server -> server.snapshot = server.data);
    }
    return state;
  }

  private static Server emptyServer(GroupState state, int place, int number) {
    ServerState initial = ServerState.initial(Server.address(place) + number);
    Server server = new Server(place, initial, new Server.Data(state.newHistory(), ""));
    state.remember(List.of(server.member()));
    return server;
  }

  void successors(GroupState from, Consumer<GroupState> out) {
    Consumer<GroupState> checked = next -> out.accept(finish(next));
    for (int i = 0; i < from.servers.length; i++) {
      for (int leader = 0; leader < from.leaders.length; leader++) {
        promise(from, i, leader, checked);
        lead(from, i, leader, checked);
        startFetch(from, i, from.leaders[leader], checked);
      }
      finishFetch(from, i, checked);
      files(from, i, checked);
      swaps(from, i, checked);
      write(from, i, checked);
      faults(from, i, checked);
      remember(from, i, checked);
      if (from.servers[i].state.leading()) {
        changeReplicaSet(from, i, checked);
        for (int replica = 0; replica < from.servers.length; replica++) {
          if (replica != i && from.servers[replica].state.mayFollow(from.servers[i].view())) {
            replicate(from, replica, i, checked);
          }
        }
      }
    }
    restartAll(from, checked);
    forget(from, checked);
  }

  private void remember(GroupState from, int i, Consumer<GroupState> out) {
    Optional<View> view = from.servers[i].state.view();
    if (allows(from, Action.REMEMBER)
        && view.isPresent()
        && from.remembered.map(view.get()::isAfter).orElse(true)) {
      GroupState next = from.step(Action.REMEMBER, i, i);
      next.remembered = view;
      next.forgetful = 0;
      out.accept(next);
    }
  }

  private void forget(GroupState from, Consumer<GroupState> out) {
    if (allows(from, Action.FORGET) && from.remembered.isPresent()) {
      GroupState next = from.step(Action.FORGET, 0, 0);
      next.forgetful++;
      out.accept(next);
    }
  }

  private boolean allows(GroupState state, Action action) {
    return action.countIn(state.used) < action.countIn(bounds.limits());
  }

  private void promise(GroupState from, int i, int l, Consumer<GroupState> out) {
    Leader leader = from.leaders[l];
    Server server = from.servers[i];
    Entry unranked = new Entry(server.data.position(), Rank.NONE, false);
    Optional<ServerState> promised = server.state.beforePromise(0, unranked).promise(leader.term);
    if (promised.isEmpty()) {
      return;
    }
    Report report = promised.get().report(server.data.position());
    boolean isNews =
        needsReports(from, leader)
            && !report.equals(leader.inputs.reports().get(Server.address(i)));
    if (isNews || !promised.get().equals(server.state)) {
      GroupState next = from.step(Action.PROMISE, i, i);
      next.servers[i].state = promised.get();
      next.leaders[l] = isNews ? leader.with(i, report, from) : leader;
      out.accept(next);
    }
  }

  /** Whether a command of this leader that depends on its reports can still take effect. */
  private boolean needsReports(GroupState state, Leader leader) {
    return leader.sent == null || allows(state, Action.FETCH);
  }

  private void lead(GroupState from, int i, int l, Consumer<GroupState> out) {
    Leader leader = from.leaders[l];
    Set<Leader.Lead> commands =
        leader.sent != null
            ? Set.of(leader.sent)
            : leader.commands(initialSet, commandCache).leads();
    for (Leader.Lead command : commands) {
      String id = from.servers[i].state.id();
      // The run ID in LEAD stops a fellow member. A new server is left to the rules.
      if (command.server() != i || (!id.equals(command.id()) && command.view().hasMember(id))) {
        continue;
      }
      GroupState next = from.step(Action.LEAD, i, i);
      Server server = next.servers[i];
      if (lead(next, server, command.view(), command.position())) {
        if (leader.sent != null) {
          next.violation = "two masters in term " + leader.term;
        }
        next.leaders[l] = new Leader(leader.term, leader.inputs, command, server.data.log());
        out.accept(next);
      }
    }
  }

  private static boolean lead(GroupState state, Server server, View view, Position chosen) {
    boolean hasChosenData = server.data.position().covers(chosen);
    if (!server.masterRole) {
      server.becomeMaster(state.newHistory());
    }
    Optional<ServerState> leading = server.state.lead(view, hasChosenData, server.data.position());
    server.state = leading.orElse(server.state);
    server.acknowledged = Map.of();
    server.fetching = null;
    server.rebooted = false;
    return leading.isPresent();
  }

  private void startFetch(GroupState from, int i, Leader leader, Consumer<GroupState> out) {
    if (!allows(from, Action.FETCH) || !from.servers[i].state.isWaitingIn(leader.term.epoch())) {
      return;
    }
    for (Leader.Source source : leader.commands(initialSet, commandCache).sources()) {
      Server.Data data = from.servers[source.server()].data;
      if (source.server() != i && data.position().covers(source.position())) {
        GroupState next = from.step(Action.FETCH, i, source.server());
        next.servers[i].becomeReplica();
        next.servers[i].fetching = data;
        out.accept(next);
      }
    }
  }

  private static void finishFetch(GroupState from, int i, Consumer<GroupState> out) {
    Server.Data fetched = from.servers[i].fetching;
    if (fetched != null) {
      GroupState next = from.step(Action.FINISH_FETCH, i, i);
      load(next.servers[i], fetched, true);
      out.accept(next);
    }
  }

  private static void load(Server server, Server.Data data, boolean fullSync) {
    server.becomeReplica();
    if (fullSync || !server.data.history().equals(data.history())) {
      server.continueWith(data);
    }
    server.data = data;
    server.fetching = null;
  }

  private void write(GroupState from, int i, Consumer<GroupState> out) {
    if (allows(from, Action.WRITE) && from.servers[i].masterRole) {
      GroupState next = from.step(Action.WRITE, i, i);
      append(next, next.servers[i], (char) ('a' + Action.WRITE.countIn(from.used)));
      out.accept(next);
    }
  }

  private static void append(GroupState state, Server master, char write) {
    master.data = new Server.Data(master.data.history(), master.data.log() + write);
    confirm(state, master);
  }

  private void replicate(GroupState from, int r, int m, Consumer<GroupState> out) {
    Server replica = from.servers[r];
    Server master = from.servers[m];
    int length = replica.data.log().length();
    boolean isPrefix = master.data.log().startsWith(replica.data.log());

    if (replica.staleFile == null) { // A replica acknowledges only what its file has.
      GroupState synced = from.step(Action.FOLLOW, r, m);
      follow(synced, synced.servers[r], synced.servers[m]);
      out.accept(synced);
    }
    if (allows(from, Action.SLOW_REWRITE)) {
      GroupState next = from.step(Action.SLOW_REWRITE, r, m);
      next.servers[r].staleFile = replica.file();
      next.servers[r].awaitsAnnouncement = true;
      load(next.servers[r], master.data, true);
      out.accept(next);
    }
    if (length < master.data.log().length()
        && !replica.awaitsAnnouncement
        && master.acknowledged.containsKey(replica.state.id())
        && master.data.position().covers(replica.data.position())) {
      GroupState next = from.step(Action.REPLICATE, r, m);
      load(next.servers[r], master.data.prefix(length + 1), false);
      acknowledge(next, next.servers[r], next.servers[m]);
      out.accept(next);
    }
    if (allows(from, Action.INTERRUPTED_SYNC)) {
      interruptSync(from, r, m, replica.data, true, out);
      interruptSync(from, r, m, master.data, true, out);
      for (int end = length; isPrefix && end <= master.data.log().length(); end++) {
        interruptSync(from, r, m, master.data.prefix(end), false, out);
      }
    }
  }

  private static void interruptSync(
      GroupState from, int r, int m, Server.Data data, boolean fullSync, Consumer<GroupState> out) {
    GroupState next = from.step(Action.INTERRUPTED_SYNC, r, m);
    load(next.servers[r], data, fullSync);
    next.servers[r].awaitsAnnouncement = true;
    out.accept(next);
  }

  private static void follow(GroupState state, Server replica, Server master) {
    load(replica, master.data, !master.data.log().startsWith(replica.data.log()));
    // The earliest offset at which their link can have begun.
    long linkedAt = master.state.reached().offset();
    replica.state = replica.state.follow(master.view(), linkedAt, replica.data.position());
    replica.rebooted = false;
    replica.awaitsAnnouncement = false;
    acknowledge(state, replica, master);
  }

  private static void acknowledge(GroupState state, Server replica, Server master) {
    Map<String, Integer> offsets = new HashMap<>(master.acknowledged);
    offsets.merge(replica.state.id(), replica.data.log().length(), Math::max);
    master.acknowledged = Map.copyOf(offsets);
    confirm(state, master);
  }

  private static void confirm(GroupState state, Server master) {
    String log = master.data.log();
    if (!master.state.needsTerm(true)) { // Any new replica could acknowledge.
      confirm(state, log, Term.NONE);
    } else if (master.state.leading() && master.staleFile == null) {
      long offset =
          master
              .view()
              .confirmedOffset(id ->
                  id.equals(master.state.id())
                      ? log.length()
                      : master.acknowledged.getOrDefault(id, -1));
      confirm(state, log.substring(0, (int) Math.max(0, offset)), master.view().term());
    }
  }

  private static void confirm(GroupState state, String writes, Term term) {
    Map<Character, Term> confirmed = new HashMap<>(state.confirmed);
    for (int i = 0; i < writes.length(); i++) {
      confirmed.merge(writes.charAt(i), term, (old, now) -> old.isAfter(now) ? now : old);
    }
    state.confirmed = Map.copyOf(confirmed);
  }

  private void changeReplicaSet(GroupState from, int m, Consumer<GroupState> out) {
    Server master = from.servers[m];
    View view = master.view();
    View committed = view.sets().size() > 1 && master.staleFile == null ? commit(master) : view;
    if (!committed.equals(view)) {
      GroupState next = from.step(Action.COMMIT, m, m);
      amend(next, next.servers[m], committed);
      for (int i = 0; i < next.servers.length; i++) {
        Server server = next.servers[i];
        if (server.replaced && committed.hasMember(server.state.id())) {
          next.servers[i] = server.copy();
          next.servers[i].replaced = false;
        }
      }
      out.accept(next);
    }
    if (allows(from, Action.PROPOSE)) {
      for (ReplicaSet set : proposals(from, view)) {
        GroupState next = from.step(Action.PROPOSE, m, m);
        amend(next, next.servers[m], view.propose(set));
        out.accept(next);
      }
    }
  }

  private static List<ReplicaSet> proposals(GroupState state, View view) {
    ReplicaSet set = view.newestSet();
    List<ReplicaSet> proposals = new ArrayList<>();
    for (Server server : state.servers) {
      if (!set.members().contains(server.member())
          && server.state.view().filter(own -> own.term().equals(view.term())).isPresent()) {
        proposals.add(set.with(server.member()));
      }
    }
    if (set.members().size() > 1) {
      set.members().forEach(member -> proposals.add(set.without(member)));
    }
    for (int k = 1; k < set.members().size(); k++) {
      if (k != set.syncReplicas()) {
        proposals.add(new ReplicaSet(k, set.members()));
      }
    }
    return proposals;
  }

  private static View commit(Server master) {
    return master
        .view()
        .commit(id -> id.equals(master.state.id()) || master.acknowledged.containsKey(id));
  }

  private static void amend(GroupState state, Server master, View view) {
    master.state = master.state.amend(view);
    state.remember(view.newestSet().members());
    master.acknowledged = Map.of();
    confirm(state, master);
  }

  private void faults(GroupState from, int i, Consumer<GroupState> out) {
    Server server = from.servers[i];
    if (allows(from, Action.CHANGE_ROLE)) {
      GroupState next = from.step(Action.CHANGE_ROLE, i, i);
      if (server.masterRole) {
        next.servers[i].becomeReplica();
      } else {
        next.servers[i].becomeMaster(next.newHistory());
      }
      out.accept(next);
    }
    if (allows(from, Action.CRASH)) {
      out.accept(restart(from.step(Action.CRASH, i, i), i, server.file(), true));
    }
    int lossesElsewhere = 0;
    for (int other = 0; other < from.servers.length; other++) {
      lossesElsewhere += other != i && from.servers[other].hasLostData() ? 1 : 0;
    }
    if (lossesElsewhere >= bounds.toleratedLosses()) {
      return;
    }
    if (allows(from, Action.REBOOT)) {
      for (int kept = 0; kept <= server.file().log().length(); kept++) {
        out.accept(restart(from.step(Action.REBOOT, i, i), i, server.file().prefix(kept), false));
      }
      GroupState next = from.step(Action.REBOOT, i, i);
      out.accept(restart(next, i, new Server.Data(next.newHistory(), ""), false));
    }
    for (int kept = 0; allows(from, Action.CUT) && kept < server.file().log().length(); kept++) {
      GroupState next = from.step(Action.CUT, i, i);
      next.servers[i].state =
          server.state.acknowledged(server.state.rankAt(server.file().position()));
      next.servers[i].rebooted = true;
      out.accept(restart(next, i, server.file().prefix(kept), true));
    }
    if (allows(from, Action.LOSE_DISK)) {
      GroupState next = from.step(Action.LOSE_DISK, i, i);
      next.servers[i] = emptyServer(next, i, Action.LOSE_DISK.countIn(next.used));
      next.servers[i].replaced = true;
      out.accept(next);
    }
  }

  private void files(GroupState from, int i, Consumer<GroupState> out) {
    if (from.servers[i].staleFile != null) {
      GroupState next = from.step(Action.FINISH_REWRITE, i, i);
      next.servers[i].staleFile = null;
      confirm(next, next.servers[i]);
      out.accept(next);
    }
    if (allows(from, Action.SAVE) && allows(from, Action.RESTART_ALL)) {
      GroupState next = from.step(Action.SAVE, i, i);
      next.servers[i].snapshot = next.servers[i].data;
      out.accept(next);
    }
  }

  private void swaps(GroupState from, int i, Consumer<GroupState> out) {
    for (int other = 0; other < i && allows(from, Action.SWAP); other++) {
      GroupState next = from.step(Action.SWAP, i, other);
      Collections.swap(Arrays.asList(next.servers), i, other);
      for (int place : List.of(i, other)) {
        next.servers[place].place = place;
        next.remember(List.of(next.servers[place].member()));
        restart(next, place, next.servers[place].file(), true);
      }
      out.accept(next);
    }
  }

  /**
   * More than k losses. A confirmed write must survive if a snapshot has it. Every report so far is
   * void, because LEAD names the process.
   */
  private void restartAll(GroupState from, Consumer<GroupState> out) {
    if (!allows(from, Action.RESTART_ALL)) {
      return;
    }
    GroupState next = from.step(Action.RESTART_ALL, 0, 0);
    Map<Character, Term> saved = new HashMap<>();
    for (int i = 0; i < next.servers.length; i++) {
      Server.Data snapshot = Objects.requireNonNull(from.servers[i].snapshot);
      next.servers[i] = from.servers[i].copy();
      next.servers[i].snapshot = null;
      restart(next, i, snapshot, false);
      from.confirmed.forEach((write, term) -> {
        if (snapshot.log().indexOf(write) >= 0) {
          saved.put(write, term);
        }
      });
    }
    next.confirmed = Map.copyOf(saved);
    Arrays.setAll(next.leaders, l -> from.leaders[l].withoutReports());
    out.accept(next);
  }

  private static GroupState restart(GroupState state, int i, Server.Data loaded, boolean intact) {
    Server server = state.servers[i];
    server.data = loaded;
    server.staleFile = null;
    server.state = server.state.restart(loaded.position(), intact);
    server.fetching = null;
    server.rebooted |= !intact;
    if (server.masterRole) {
      server.becomeMaster(state.newHistory());
    }
    return state;
  }

  /** Drops reports that have no further use, and checks G1. */
  private GroupState finish(GroupState state) {
    for (int l = 0; l < state.leaders.length; l++) {
      Leader leader = state.leaders[l];
      if (!leader.inputs.reports().isEmpty() && !needsReports(state, leader)) {
        state.leaders[l] = leader.withoutReports();
      }
      if (leader.sent != null) {
        state.confirmed.forEach((write, term) -> {
          if (leader.term.isAfter(term) && leader.startLog.indexOf(write) < 0) {
            state.violation =
                String.format(
                    "G1: the master of term %s lacks write %s, confirmed in term %s",
                    leader.term, write, term);
          }
        });
      }
    }
    return state;
  }

  /**
   * G4: with all servers up, a new leader chooses a master, which makes every server a member and
   * confirms a write. Returns what went wrong, if anything.
   */
  Optional<String> progressFailure(GroupState from) {
    GroupState state = from.step(Action.PROMISE, 0, 0);
    Arrays.setAll(state.servers, i -> from.servers[i].copy());
    Term term = new Term(99, 1);
    for (Server server : state.servers) {
      server.state = server.state.promise(term).orElseThrow();
      server.staleFile = null;
    }
    ViewChange change = viewChange(state, term);
    if (change.setWithoutQuorum().isPresent()) {
      return Optional.of("G4: no quorum although all servers have promised");
    }
    String source = change.source().orElseThrow().id();
    Server.Data best =
        Arrays.stream(state.servers)
            .filter(server -> server.state.id().equals(source))
            .findFirst()
            .orElseThrow()
            .data;
    for (Server server : state.servers) {
      if (!change.isUpToDate(server.state.report(server.data.position()))) {
        load(server, best, true);
      }
    }
    change = viewChange(state, term);
    for (Server server : state.servers) {
      Position position = server.data.position();
      if (change.isUpToDate(server.state.report(position))
          && lead(state, server, change.nextView(), position)) {
        return confirmsWrite(state, server)
            ? Optional.empty()
            : Optional.of("G4: the new master cannot confirm a write, or lacks an earlier one");
      }
    }
    return Optional.of("G4: no server can lead");
  }

  private ViewChange viewChange(GroupState state, Term term) {
    Map<String, Report> reports = new LinkedHashMap<>();
    for (Server server : state.servers) {
      reports.put(server.member().address(), server.state.report(server.data.position()));
    }
    return new ViewChange(term, reports, state.remembered, initialSet, state.existing);
  }

  private static boolean confirmsWrite(GroupState state, Server master) {
    ReplicaSet all = master.view().newestSet();
    for (Server server : state.servers) {
      all = all.with(server.member());
    }
    amend(state, master, master.view().propose(all));
    syncAll(state, master);
    amend(state, master, commit(master));
    append(state, master, 'z');
    syncAll(state, master);
    return state.confirmed.containsKey('z')
        && state.confirmed.keySet().stream().allMatch(w -> master.data.log().indexOf(w) >= 0);
  }

  private static void syncAll(GroupState state, Server master) {
    for (Server server : state.servers) {
      if (!server.state.leading() && server.state.mayFollow(master.view())) {
        follow(state, server, master);
      }
    }
  }
}
