package io.sentinelha.core.engine.bundled;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import io.sentinelha.core.engine.failover.Fencing;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.quorum.view.Member;
import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.ReplicaSet;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.quorum.view.View;
import io.sentinelha.quorum.view.ViewChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The state of a group in the lossless failover protocol, as its servers last reported it. */
final class ServerViews {

  private static final Comparator<View> NEWEST_FIRST =
      Comparator.comparing(View::term).thenComparingLong(View::version).reversed();

  private ServerViews() {}

  public static Term promised(DataNode node) {
    return node.info().report().map(Report::promised).orElse(Term.NONE);
  }

  static Rank rank(DataNode node) {
    return node.info().report().map(Report::rank).orElse(Rank.NONE);
  }

  private static Optional<View> view(DataNode node) {
    return node.info().report().flatMap(Report::view);
  }

  /**
   * The view that a node leads, unless a reachable server of its group has promised a later one.
   */
  public static Optional<View> ledBy(MonitoredMaster master, DataNode node) {
    return node.info()
        .report()
        .filter(Report::leading)
        .flatMap(Report::view)
        .filter(led -> reachable(master).stream().noneMatch(n -> promised(n).isAfter(led.term())));
  }

  /**
   * The group's servers, without aliases, servers of other groups, and servers that have promised
   * an implausibly high epoch and so can never take part again.
   */
  public static List<DataNode> servers(MonitoredMaster master) {
    List<DataNode> nodes = master.nodes();
    long era = view(master.node()).map(View::era).orElseGet(() -> commonestEra(nodes));
    List<DataNode> servers = new ArrayList<>(nodes.size());
    Set<String> runIds = new HashSet<>();
    for (DataNode node : nodes) {
      String runId = node.connectedRunId();
      boolean isAlias = !runId.isEmpty() && !runIds.add(runId);
      Optional<View> view = view(node);
      boolean isInGroup =
          view.isPresent()
              ? view.get().era() == era
              : node == master.node() || !master.topology.isAddressReassigned(node);
      if (isInGroup && !isAlias && master.canOutbid(promised(node).epoch())) {
        servers.add(node);
      }
    }
    return servers;
  }

  private static long commonestEra(List<DataNode> nodes) {
    return nodes.stream()
        .flatMap(node -> view(node).stream())
        .collect(groupingBy(View::era, LinkedHashMap::new, counting()))
        .entrySet()
        .stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElse(0L);
  }

  /** The servers that reply, even if marked as down like a master that restarted empty. */
  static List<DataNode> reachable(MonitoredMaster master) {
    List<DataNode> servers = servers(master);
    servers.removeIf(node -> !isReachable(node));
    return servers;
  }

  static boolean isReachable(DataNode node) {
    return node.link.isOpen() && !(node.isDown() && node.link.isSilent());
  }

  /** The members of the views that the servers have reported. */
  public static List<Member> members(MonitoredMaster master) {
    return members(master, Optional.empty());
  }

  /** The same, and those that this supervisor remembers. */
  public static List<Member> knownMembers(MonitoredMaster master) {
    return members(master, master.rememberedView);
  }

  /** The known members, and the servers that have answered; see {@link ViewChange#ViewChange}. */
  static List<Member> knownServers(MonitoredMaster master) {
    List<Member> members = knownMembers(master);
    Stream<Member> seen = servers(master).stream().map(node -> asMember(master, node, members));
    return Stream.concat(members.stream(), seen).distinct().toList();
  }

  private static List<Member> members(MonitoredMaster master, Optional<View> remembered) {
    List<View> views = new ArrayList<>(remembered.stream().toList());
    servers(master).forEach(node -> view(node).ifPresent(views::add));
    views.sort(NEWEST_FIRST);
    Set<Member> members = new LinkedHashSet<>();
    views.forEach(view -> view.sets().forEach(set -> members.addAll(set.members())));
    return List.copyOf(members);
  }

  /** The members' ids. Empty if no replica that answers has one: an operator may then force any. */
  static Set<String> eligibleIds(MonitoredMaster master) {
    Set<String> ids = members(master).stream().map(Member::id).collect(toSet());
    boolean hasMember =
        reachable(master).stream()
            .filter(node -> node != master.node())
            .anyMatch(node -> ids.contains(node.info().report().map(Report::id).orElse("")));
    return hasMember ? ids : Set.of();
  }

  /**
   * The node as a member. Its address is spelled as in the views, where it may have another name.
   */
  static Member asMember(MonitoredMaster master, DataNode node, List<Member> known) {
    String own = node.address.toString();
    List<String> addresses = known.stream().map(Member::address).toList();
    String address =
        addresses.contains(own)
            ? own
            : addresses.stream()
                .filter(text -> master.topology.parse(text).equals(Optional.of(node.address)))
                .findFirst()
                .orElse(own);
    String id = node.info().report().map(Report::id).orElse("");
    return new Member(
        id.isEmpty() ? "unknown" + Integer.toHexString(address.hashCode()) : id, address);
  }

  /**
   * The view change of a term.
   *
   * @param known see {@link ViewChange#ViewChange}
   * @param hasPromised which servers count as having promised
   */
  static ViewChange viewChange(
      MonitoredMaster master, Term term, List<Member> known, Predicate<DataNode> hasPromised) {
    List<DataNode> servers = servers(master);
    Map<String, Report> promises = new LinkedHashMap<>();
    servers.stream()
        .filter(hasPromised)
        .forEach(node ->
            promises.put(
                asMember(master, node, known).address(), promise(master, node, term, known)));
    // A master with a rank has confirmed all writes so far: absent servers can be added later.
    boolean withMaster = hasPromised.test(master.node()) && !rank(master.node()).equals(Rank.NONE);
    boolean omitsAbsent = Fencing.of(master) == Fencing.PROMISES && withMaster;
    List<Member> initial =
        servers.stream()
            .filter(n -> !omitsAbsent || !n.isDown())
            .map(n -> asMember(master, n, known))
            .toList();
    int k = Math.max(1, master.settings().enforcedGuard().syncReplicas());
    return new ViewChange(
        term, promises, master.rememberedView, new ReplicaSet(k, initial), Set.copyOf(known));
  }

  /**
   * A node's last INFO as a promise. Before its first promise a server is a witness if it has a
   * rank, or if it has data and no server has a rank.
   */
  static Report promise(MonitoredMaster master, DataNode node, Term term, List<Member> known) {
    Report last = node.info().report().orElseThrow();
    boolean witness =
        Fencing.hasPromised(node)
            ? last.witness()
            : !last.rank().equals(Rank.NONE)
                || (node.info().keys().orElse(0) > 0
                    && master.nodes().stream().allMatch(n -> rank(n).equals(Rank.NONE)));
    return new Report(
        asMember(master, node, known).id(),
        term,
        last.view(),
        last.rank(),
        last.position(),
        witness,
        false);
  }

  /** Whether a view change would find a quorum among the servers that answer now. */
  static boolean hasQuorum(MonitoredMaster master) {
    return hasQuorumAmong(master, node -> true);
  }

  /** The same for the master and the replicas that have answered INFO since this time. */
  static boolean hasQuorumSince(MonitoredMaster master, long since) {
    return hasQuorumAmong(
        master, node -> node == master.node() || node.info().receivedAt() >= since);
  }

  static boolean hasQuorumAmong(MonitoredMaster master, Predicate<DataNode> counts) {
    Predicate<DataNode> answers =
        counts.and(node ->
            isReachable(node) && node.info().report().isPresent() && !node.info().isLoading());
    return viewChange(master, Term.NONE, knownServers(master), answers)
        .setWithoutQuorum()
        .isEmpty();
  }
}
