package io.sentinelha.core.status.nodeconfig;

import static java.util.stream.Collectors.joining;

import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.engine.AcceptedDifferences;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.KeyStats;
import io.sentinelha.core.engine.failover.MemoryFit;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Precheck;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.ShellCommand;
import io.sentinelha.core.status.nodeconfig.SettingDrift.NodeSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reports the settings and users in which replicas differ from their master, and those that would
 * lose data at a restart.
 *
 * @param isGuarded whether the supervisors manage the settings of write-safety
 * @param accepted the differences that are not reported, unless the present data would be lost
 */
public record DriftFindings(
    RemedyCommands commands, boolean isGuarded, AcceptedDifferences accepted) {

  private static final String SETTINGS = "settings";
  private static final String USERS = "users";

  /** After a failover, the values that the operator chose may be those of the old master. */
  private static final String COPY =
      "copy the master's (if the replica is right, write --from for --to)";

  /**
   * A node's replies. What it refused or did not answer is empty, and differs from nothing.
   *
   * @param users the lines of ACL LIST
   */
  public record NodeReplies(
      Endpoint address, boolean isPromotable, NodeSettings settings, List<String> users) {
    @Override
    public String toString() {
      return "NodeReplies[" + address + "]"; // Without the hashes of passwords.
    }
  }

  /** For status, metrics and doctor. A replica of priority 0 may differ on purpose. */
  public List<Finding> findings(NodeReplies master, List<NodeReplies> replicas) {
    List<Finding> found = new ArrayList<>();
    List<NodeReplies> nodes = Stream.concat(Stream.of(master), replicas.stream()).toList();
    AofReplayFindings.of(commands, nodes).ifPresent(found::add);
    MissingTerms.of(commands, nodes).ifPresent(found::add);
    MissingLogins.of(commands, master, replicas).ifPresent(found::add);
    for (NodeReplies replica : replicas) {
      List<SettingDrift.Difference> settings = settings(master, replica);
      List<NodeReplies> others = replicas.stream().filter(other -> !other.equals(replica)).toList();
      // Accepting a difference does not end the finding while the data does not fit.
      List<String> acceptable =
          doesNotFit(master, replica)
              ? List.of()
              : settings.stream().map(SettingDrift.Difference::name).toList();
      settingsText(master, replica, settings)
          .map(text ->
              finding(
                  FindingCode.SETTING_DRIFT,
                  text,
                  replica,
                  settingsRemedy(master, replica, others, settings),
                  acceptable))
          .ifPresent(found::add);
      List<UserDrift.Difference> users = users(master, replica);
      List<String> names =
          users.stream().map(user -> AcceptedDifferences.user(user.user())).toList();
      usersText(master.address(), replica.address(), users)
          .map(text ->
              finding(
                  FindingCode.ACL_USERS,
                  text,
                  replica,
                  sharesUsers(master, replica, others)
                          && !users.stream().allMatch(user -> lacks(replica, user))
                      ? fromReplicas(master, replica, USERS, "set-user")
                      : usersRemedy(commands, replica.address()),
                  names))
          .ifPresent(found::add);
    }
    return found;
  }

  private Finding finding(
      FindingCode code, String text, NodeReplies replica, Remedy repair, List<String> acceptable) {
    List<Remedy.Step> steps = new ArrayList<>();
    if (acceptable.isEmpty()) {
      steps.addAll(repair.steps());
    } else {
      ShellCommand accept = commands.set(AcceptedDifferences.OPTION, accepted.with(acceptable));
      steps.add(new Remedy.Step("if that is deliberate: ", List.of(accept)));
      steps.addAll(repair.after("; otherwise ").steps());
    }
    return code.of(
            replica.isPromotable() ? Finding.Severity.WARNING : Finding.Severity.ADVICE,
            text,
            new Remedy(List.copyOf(steps), repair.ending()))
        .about(replica.address());
  }

  /** Whether more nodes have the replica's settings than the master's. */
  private boolean sharesSettings(
      NodeReplies master, NodeReplies replica, List<NodeReplies> others) {
    return others.stream()
            .filter(other -> settings(master, other).equals(settings(master, replica)))
            .count()
        > others.stream().filter(other -> settings(master, other).isEmpty()).count();
  }

  private boolean sharesUsers(NodeReplies master, NodeReplies replica, List<NodeReplies> others) {
    List<NodeReplies> known = others.stream().filter(other -> !other.users().isEmpty()).toList();
    return known.stream().filter(other -> users(replica, other).isEmpty()).count()
        > known.stream().filter(other -> users(master, other).isEmpty()).count();
  }

  /** A copy of a user that only the master has overwrites nothing. */
  private static boolean lacks(NodeReplies replica, UserDrift.Difference user) {
    return !AclRules.parse(replica.users()).containsKey(user.user());
  }

  private Remedy fromReplicas(
      NodeReplies master, NodeReplies replica, List<SettingDrift.Difference> differences) {
    return SettingDrift.isRiskyCopy(replica.settings(), master.settings(), differences)
        ? Remedy.of(
                "the replicas agree, but their values could lose the master's data. Choose each value: ")
            .then(commands.sentinel("set-server", "SETTING", "VALUE"))
        : fromReplicas(master, replica, SETTINGS, "set-server");
  }

  /** One node is never copied over two that agree. */
  private Remedy fromReplicas(
      NodeReplies master, NodeReplies replica, String part, String command) {
    return Remedy.of(
            "the replicas agree, so copy theirs (if the master is right, use 'sentinel "
                + command
                + "')")
        .withCommand(copyToMaster(master, replica, part));
  }

  private ShellCommand copyToMaster(NodeReplies master, NodeReplies replica, String part) {
    return commands.sentinel(
        "copy-config",
        "--only",
        part,
        "--from",
        replica.address().toString(),
        "--to",
        master.address().toString());
  }

  /** Offers a copy only in a direction in which it endangers no data. */
  private Remedy settingsRemedy(
      NodeReplies master,
      NodeReplies replica,
      List<NodeReplies> others,
      List<SettingDrift.Difference> differences) {
    if (sharesSettings(master, replica, others)) {
      return fromReplicas(master, replica, differences);
    }
    boolean harmsReplica =
        SettingDrift.isRiskyCopy(master.settings(), replica.settings(), differences);
    boolean harmsMaster =
        SettingDrift.isRiskyCopy(replica.settings(), master.settings(), differences);
    if (!harmsReplica) {
      return Remedy.of(harmsMaster ? "copy the master's" : COPY)
          .withCommand(copy(commands, replica.address(), SETTINGS));
    }
    if (harmsMaster) {
      return Remedy.of(
              "choose each value yourself, because a copy in either direction could lose data: ")
          .then(commands.sentinel("set-server", "SETTING", "VALUE"));
    }
    return Remedy.of(
            "check the master's values, which can lose data that the replica's would keep. If the"
                + " master's machine has the memory and the disk for it, copy the replica's: ")
        .then(copyToMaster(master, replica, SETTINGS));
  }

  static Remedy usersRemedy(RemedyCommands commands, Endpoint replica) {
    return Remedy.of(COPY).withCommand(copy(commands, replica, USERS));
  }

  private static ShellCommand copy(RemedyCommands commands, Endpoint replica, String part) {
    return commands.sentinel("copy-config", "--only", part, "--to", replica.toString());
  }

  /** For the checks before a switchover, which compare the users themselves. */
  public List<Precheck.Item> precheck(NodeReplies master, List<NodeReplies> replicas) {
    List<Precheck.Item> items = new ArrayList<>();
    for (NodeReplies replica : replicas.stream().filter(NodeReplies::isPromotable).toList()) {
      Endpoint at = replica.address();
      List<SettingDrift.Difference> differences = settings(master, replica);
      boolean blocks = dataLoss(master, replica, differences).isPresent();
      List<NodeReplies> others = replicas.stream().filter(other -> !other.equals(replica)).toList();
      Remedy remedy = settingsRemedy(master, replica, others, differences).manual();
      settingsText(master, replica, differences)
          .map(text -> FindingCode.SETTING_DRIFT.advice(text, remedy).about(at))
          .ifPresent(finding -> items.add(Precheck.Item.ifMasterIs(at, finding, blocks)));
    }
    EarlyFullSync.of(commands, master, replicas).ifPresent(items::add);
    LongSyncTimeout.of(commands, master).ifPresent(items::add);
    return items;
  }

  /** The differences to report. */
  private List<SettingDrift.Difference> settings(NodeReplies master, NodeReplies replica) {
    boolean doesNotFit = doesNotFit(master, replica);
    return SettingDrift.between(master.settings(), replica.settings(), isGuarded).stream()
        .filter(difference ->
            (doesNotFit && difference.name().matches("maxmemory|databases"))
                || !accepted.covers(difference.name(), master.address(), replica.address()))
        .toList();
  }

  private static boolean doesNotFit(NodeReplies master, NodeReplies replica) {
    return SettingDrift.immediateLoss(master.settings(), replica.settings()).isPresent();
  }

  /** The loss that the reported differences cause, beyond what the operator has accepted. */
  private static Optional<String> dataLoss(
      NodeReplies master, NodeReplies replica, List<SettingDrift.Difference> reported) {
    Map<String, String> tolerated = new HashMap<>(replica.settings().settings());
    reported.forEach(difference -> tolerated.put(difference.name(), difference.wanted()));
    return SettingDrift.dataLoss(
            new NodeSettings(tolerated, master.settings().facts()), replica.settings())
        .map(loss -> refusesWrites(master, replica) ? SettingDrift.REFUSES_WRITES : loss);
  }

  /** Whether a promotion would suspend the replica's eviction, to keep the present data. */
  private static boolean refusesWrites(NodeReplies master, NodeReplies replica) {
    KeyStats own = replica.settings().facts().keyStats();
    return own.memory().used() > own.memory().limit()
        && MemoryFit.wouldEvict(own, master.settings().facts().keyStats().memory());
  }

  private static Optional<String> settingsText(
      NodeReplies master, NodeReplies replica, List<SettingDrift.Difference> differences) {
    if (differences.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "settings on %s differ from those on the master %s: %s%s"
            .formatted(
                replica.address(),
                master.address(),
                differences.stream().map(Object::toString).collect(joining("; ")),
                dataLoss(master, replica, differences)
                    .map(loss -> ". As the master, " + loss)
                    .orElse("")));
  }

  private List<UserDrift.Difference> users(NodeReplies master, NodeReplies replica) {
    if (master.users().isEmpty() || replica.users().isEmpty()) {
      return List.of();
    }
    return UserDrift.between(
            master.users(), master.settings().facts(), replica.users(), replica.settings().facts())
        .stream()
        .filter(user -> !user.isAccepted(accepted, master.address(), replica.address()))
        .toList();
  }

  static Optional<String> usersText(
      Endpoint master, Endpoint replica, List<UserDrift.Difference> differences) {
    return Optional.of(differences.stream().map(Object::toString).collect(joining(", ")))
        .filter(all -> !all.isEmpty())
        .map(all ->
            "ACL users on %s differ from those on the master %s: %s"
                .formatted(replica, master, all));
  }
}
