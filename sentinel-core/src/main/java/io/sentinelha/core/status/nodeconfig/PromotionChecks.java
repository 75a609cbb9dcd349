package io.sentinelha.core.status.nodeconfig;

import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.core.engine.AcceptedDifferences;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Precheck.Item;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.ShellCommand;
import io.sentinelha.core.status.ShellCommand.Variable;
import io.sentinelha.quorum.snapshot.ServerVersion;
import io.sentinelha.resp.net.CertificateNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Checks, for the master and each replica that could replace it, whether the other nodes can
 * replicate from it, clients can log in to it, and the supervisors may send it their commands. No
 * result contains a password or its hash.
 */
public final class PromotionChecks {

  private static final String AWAIT_NODE = "wait until that server replies, and try again";

  private final List<Item> found = new ArrayList<>();
  private final RemedyCommands commands;
  private final List<NodeConfig> nodes;

  private PromotionChecks(RemedyCommands commands, List<NodeConfig> nodes) {
    this.nodes = nodes;
    this.commands = commands;
  }

  /** Checks a group; the master is one of all the nodes. */
  public static List<Item> of(
      PrimarySettings settings,
      RemedyCommands commands,
      Endpoint masterAddress,
      List<NodeConfig> all) {
    PromotionChecks check = new PromotionChecks(commands, all);
    NodeConfig master =
        all.stream().filter(n -> n.address.equals(masterAddress)).findFirst().orElseThrow();
    List<NodeConfig> replicas = all.stream().filter(n -> !n.equals(master)).toList();
    for (NodeConfig replica : replicas) {
      check.dumpFormat(replica, master);
      check.login(replica, master);
    }
    for (NodeConfig candidate : replicas.stream().filter(r -> r.isPromotable).toList()) {
      for (NodeConfig node : all.stream().filter(n -> !n.equals(candidate)).toList()) {
        check.dumpFormat(node, candidate);
        check.login(node, candidate);
        check.tls(node, candidate);
      }
      check.users(master, candidate, settings.acceptedDifferences());
      check.certificateLogins(master, candidate);
      check.answered(candidate);
    }
    if (!replicas.isEmpty()) {
      PermissionCheck permissions = new PermissionCheck(settings, commands);
      all.forEach(node -> check.found.addAll(permissions.of(node, node.equals(master))));
      all.forEach(check::unchecked);
    }
    UpgradeOrder.of(commands, master, replicas).ifPresent(check.found::add);
    return check.found;
  }

  /** A node that is down blocks nothing: it may be gone for good. */
  private void cannotReplicate(
      FindingCode code, NodeConfig node, NodeConfig master, String text, Remedy remedy) {
    Finding finding = code.advice(text, remedy).about(node.address);
    found.add(Item.ifMasterIs(master.address, finding, !node.isDown));
  }

  private void cannotConnect(
      FindingCode code, NodeConfig node, NodeConfig master, String why, ShellCommand change) {
    String text = node.address + " cannot replicate from " + master.address + ": " + why;
    cannotReplicate(code, node, master, text, RemedyCommands.lasting(change));
  }

  private void dumpFormat(NodeConfig node, NodeConfig master) {
    if (node.version.isEmpty() || master.version.isEmpty()) {
      return;
    }
    ServerVersion writer = master.version.get();
    if (!node.version.get().loadsDumpOf(writer)) {
      cannotReplicate(
          FindingCode.DUMP_FORMAT,
          node,
          master,
          node.withVersion()
              + (node.version.get().mayLoadDumpOf(writer) ? " may not" : " cannot")
              + " load the dump of "
              + master.withVersion()
              + ", RDB version "
              + writer.rdbVersion()
              + (writer.isKnown() ? "" : " or later")
              + ": a full sync can leave it empty",
          Remedy.of(
              "run "
                  + writer
                  + " on "
                  + node.address
                  + " too; 'sentinel doctor' shows the upgrade order"));
    }
  }

  private void login(NodeConfig node, NodeConfig master) {
    if (node.masterAuth.isEmpty() || node.masterUser.isEmpty() || master.users.isEmpty()) {
      return;
    }
    String password = node.masterAuth.get();
    // Without masterauth a replica sends no AUTH, whatever its masteruser is.
    boolean namesUser = !password.isEmpty() && !node.masterUser.get().isEmpty();
    if (password.isEmpty() && logsInByCertificate(node, master, master.users.get())) {
      return;
    }
    String name = namesUser ? node.masterUser.get() : AclRules.DEFAULT_USER;
    AclRules user = master.users.get().get(name);
    Variable secret = RemedyCommands.REPLICATION_PASSWORD;
    ShellCommand configSet = commands.redis(node.address, "CONFIG", "SET");
    String why;
    ShellCommand remedy;
    Optional<String> usual = workingUser(master.users.get());
    if (namesUser && usual.isPresent() && existsNowhere(name)) {
      why = "its masteruser '" + name + "' exists on no node";
      remedy = configSet.with("masteruser", usual.get(), "masterauth").with(secret);
    } else if (user == null || !user.isEnabled()) {
      why = "its masteruser '" + name + "' is missing or disabled there";
      remedy =
          namesUser
              ? setUser(master, name)
                  .with("on")
                  .with(new Variable(">", secret.name()))
                  .with(rulesToReplicate())
              : configSet
                  .with("masteruser")
                  .with(new Variable("", "REPLICATION_USER"))
                  .with("masterauth")
                  .with(secret);
    } else if (password.isEmpty() && user.needsPassword()) {
      why = "it has no masterauth, and a password is required";
      remedy = configSet.with("masterauth").with(secret);
    } else if (!password.isEmpty() && !namesUser && !user.needsPassword()) {
      why = "it has a masterauth, and AUTH fails where no password is set";
      remedy = configSet.with("masterauth", "");
    } else if (!user.accepts(password)) {
      why = "its masterauth is not a password of user '" + name + "' there";
      remedy = configSet.with("masterauth").with(secret);
    } else if (!user.mayReplicate()) {
      why = "its masteruser '" + name + "' may not run PSYNC and REPLCONF there";
      remedy = setUser(master, name).with(rulesToReplicate());
    } else {
      return;
    }
    cannotConnect(FindingCode.REPLICATION_LOGIN, node, master, why, remedy);
  }

  private boolean existsNowhere(String user) {
    return nodes.stream()
        .flatMap(node -> node.users.stream())
        .noneMatch(users -> users.containsKey(user));
  }

  /** The masteruser of any node, if it may replicate from a master that has these users. */
  private Optional<String> workingUser(Map<String, AclRules> users) {
    return nodes.stream()
        .flatMap(node -> node.masterUser.stream())
        .filter(name ->
            Optional.ofNullable(users.get(name))
                .filter(rules -> rules.isEnabled() && rules.mayReplicate())
                .isPresent())
        .findFirst();
  }

  /** Whether the node's certificate decides its login, and not the password of a user. */
  private boolean logsInByCertificate(
      NodeConfig node, NodeConfig master, Map<String, AclRules> users) {
    if (master.certificateField.isEmpty() || !node.usesTls.orElse(true)) {
      return false;
    }
    Predicate<String> isEnabled = name -> users.containsKey(name) && users.get(name).isEnabled();
    Predicate<String> mayReplicate =
        name -> Optional.ofNullable(users.get(name)).filter(AclRules::mayReplicate).isPresent();
    if (node.clientCertificate.isEmpty()) { // It could name any user.
      return users.keySet().stream().anyMatch(isEnabled.and(mayReplicate));
    }
    Optional<String> named =
        CertificateNames.users(node.clientCertificate.get(), master.certificateField.get()).stream()
            .filter(isEnabled)
            .findFirst();
    if (named.isPresent() && !mayReplicate.test(named.get())) {
      String why =
          "the user '%s' that its certificate names may not run PSYNC and REPLCONF there"
              .formatted(named.get());
      ShellCommand grant = setUser(master, named.get()).with(rulesToReplicate());
      cannotConnect(FindingCode.REPLICATION_LOGIN, node, master, why, grant);
    }
    return named.isPresent();
  }

  private ShellCommand setUser(NodeConfig node, String name) {
    return commands.redis(node.address, "ACL", "SETUSER", name);
  }

  private static String[] rulesToReplicate() {
    return StandardUser.REPLICATION.rulesOnDataNodes(false).split(" ", -1);
  }

  /** A replica announces its TLS port if it has tls-replication, and else its plain port. */
  private void tls(NodeConfig node, NodeConfig candidate) {
    if (node.usesTls.isPresent()
        && candidate.usesTls.isPresent()
        && !node.usesTls.equals(candidate.usesTls)) {
      // The supervisors' own setting decides, or the remedies of a pair would undo each other.
      boolean wanted = commands.observed().nodesUseTls();
      NodeConfig odd = node.usesTls.get() == wanted ? candidate : node;
      ShellCommand change =
          commands.redis(odd.address, "CONFIG", "SET", "tls-replication", wanted ? "yes" : "no");
      cannotConnect(
          FindingCode.REPLICATION_TLS, node, candidate, "tls-replication differs", change);
    }
  }

  /** ACL users are not replicated. A difference blocks if it can lock out a present client. */
  private void users(NodeConfig master, NodeConfig candidate, AcceptedDifferences accepted) {
    if (master.users.isEmpty() || candidate.users.isEmpty()) {
      return;
    }
    List<UserDrift.Difference> differences =
        UserDrift.between(
                master.users.get(), master.version, candidate.users.get(), candidate.version)
            .stream()
            .filter(user -> !user.isAccepted(accepted, master.address, candidate.address))
            .toList();
    boolean blocks = differences.stream().anyMatch(UserDrift.Difference::locksOut);
    // The status compares all nodes, and so knows which one is the exception.
    boolean isShared =
        nodes.stream()
            .filter(other -> !other.equals(master) && !other.equals(candidate))
            .flatMap(other ->
                other.users.stream()
                    .map(users ->
                        UserDrift.between(
                            users, other.version, candidate.users.get(), candidate.version)))
            .anyMatch(List::isEmpty);
    Set<String> present = candidate.users.get().keySet();
    Remedy remedy =
        isShared && differences.stream().anyMatch(user -> present.contains(user.user()))
            ? Remedy.of("another replica has the same users: 'sentinel status' says which to copy")
            : DriftFindings.usersRemedy(commands, candidate.address).manual();
    DriftFindings.usersText(master.address, candidate.address, differences)
        .ifPresent(text -> usersDiffer(candidate, blocks, text, remedy));
  }

  private void usersDiffer(NodeConfig candidate, boolean blocks, String text, Remedy remedy) {
    Finding finding = FindingCode.ACL_USERS.advice(text, remedy).about(candidate.address);
    found.add(Item.ifMasterIs(candidate.address, finding, blocks));
  }

  private void certificateLogins(NodeConfig master, NodeConfig candidate) {
    // A node that has no masterauth to report did not answer CONFIG GET.
    if (master.certificateField.isPresent()
        && candidate.masterAuth.isPresent()
        && !master.certificateField.equals(candidate.certificateField)) {
      usersDiffer(
          candidate,
          true,
          "%s would not log clients in by their certificates, as the master %s does"
              .formatted(candidate.address, master.address),
          Remedy.of("give it the master's tls-auth-clients and tls-auth-clients-user"));
    }
  }

  /** The switchover would promote a replica that returns in time, whatever version it then runs. */
  private void answered(NodeConfig candidate) {
    if (candidate.isSilent) {
      String text = candidate.address + " did not answer the checks, so its version is unknown";
      Finding finding = FindingCode.UNCHECKED.advice(text, AWAIT_NODE).about(candidate.address);
      found.add(Item.ifMasterIs(candidate.address, finding, true));
    }
  }

  private void unchecked(NodeConfig node) {
    if (node.isSilent) {
      loginsUnchecked(node, "it did not answer", AWAIT_NODE);
    } else if (!node.isDown && (node.masterAuth.isEmpty() || node.users.isEmpty())) {
      loginsUnchecked(
          node,
          "it refused " + (node.users.isEmpty() ? "ACL LIST" : "CONFIG GET"),
          "compare masterauth, masteruser and ACL LIST of all nodes yourself, or give the"
              + " supervisors' user +config|get +acl|list");
    }
  }

  private void loginsUnchecked(NodeConfig node, String why, String remedy) {
    String text = "logins on " + node.address + " were not checked: " + why;
    found.add(Item.ofGroup(FindingCode.UNCHECKED.advice(text, remedy).about(node.address)));
  }
}
