package io.sentinelha.cli.settings;

import io.sentinelha.cli.settings.NodeChange.Edit;
import io.sentinelha.core.acl.AclRules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The stages that change one user's password. Each runs on every process before the next begins, so
 * that at any moment every login of the group is accepted everywhere.
 *
 * <p>A user without a password cannot have one besides. But it accepts any password from a client
 * that names it, so the logins move first, and the last stage sets the password.
 */
final class PasswordChange {

  /** A process on which the user has a password, or needs none. */
  record Holder(GroupMember member, AclRules rules, boolean hasRequirepass) {
    boolean isOpen() {
      return !rules.needsPassword();
    }
  }

  /** A login of the group itself: its two settings, and the command that sets them. */
  record Login(
      GroupMember member,
      String userSetting,
      String setting,
      List<String> command,
      boolean namesUser) {}

  private final String user;
  private final String password;
  private final List<Holder> holders = new ArrayList<>();
  private final List<Login> logins = new ArrayList<>();

  PasswordChange(String user, String password) {
    this.user = user;
    this.password = password;
  }

  void addNodes(List<NodeState> nodes) {
    for (NodeState node : nodes) {
      boolean hasRequirepass = user.equals("default") && !node.setting("requirepass").isEmpty();
      addHolder(new Holder(node, node.user(user), hasRequirepass));
    }
    boolean hasCertificateLogins =
        nodes.stream().anyMatch(node -> !node.setting("tls-auth-clients-user").matches("off|"));
    for (NodeState node : nodes) {
      boolean hasNone = node.setting("masterauth").isEmpty();
      if (node.replicationUser().equals(user) && !(hasNone && hasCertificateLogins)) {
        // Without masterauth, a masteruser had no effect.
        boolean namesUser = isFirst() || (hasNone && !node.setting("masteruser").isEmpty());
        logins.add(
            new Login(node, "masteruser", "masterauth", List.of("CONFIG", "SET"), namesUser));
      }
    }
  }

  void addSupervisors(List<SupervisorState> supervisors) {
    supervisors.forEach(one -> addHolder(new Holder(one, one.user(user), false)));
    for (SupervisorState supervisor : supervisors) {
      if (supervisor.peerUser().equals(user)) {
        logins.add(
            new Login(
                supervisor,
                "sentinel-user",
                "sentinel-pass",
                List.of("SENTINEL", "CONFIG", "SET"),
                isFirst()));
      }
    }
  }

  /** Adds the login of a supervisor at the nodes of one master. */
  void addNodeLogin(SupervisorState supervisor, String master) {
    logins.add(
        new Login(
            supervisor, "auth-user", "auth-pass", List.of("SENTINEL", "SET", master), isFirst()));
  }

  private void addHolder(Holder holder) {
    if (PasswordSides.canTakePassword(holder.rules())) {
      holders.add(holder);
    }
  }

  List<Holder> holders() {
    return holders;
  }

  List<Login> logins() {
    return logins;
  }

  /** Whether the user needs no password somewhere. */
  boolean isFirst() {
    return holders.stream().anyMatch(Holder::isOpen);
  }

  private List<Holder> withPasswords() {
    return holders.stream().filter(holder -> !holder.isOpen()).toList();
  }

  /** Two processes of one kind that have no password in common. */
  Optional<List<GroupMember>> withoutCommonPassword() {
    for (Holder one : withPasswords()) {
      for (Holder other : withPasswords()) {
        if (one.member().getClass() == other.member().getClass()
            && Collections.disjoint(one.rules().hashes(), other.rules().hashes())) {
          return Optional.of(List.of(one.member(), other.member()));
        }
      }
    }
    return Optional.empty();
  }

  /** The processes that show that the first run has not used this password. */
  List<GroupMember> unprepared() {
    List<GroupMember> found = new ArrayList<>();
    withPasswords().stream()
        .filter(holder -> !holder.rules().hashes().contains(hash()))
        .forEach(holder -> found.add(holder.member()));
    if (isFirst()) {
      found.addAll(withOtherLogin());
    }
    return found.stream().distinct().toList();
  }

  /** The data nodes that would replicate with another password, or with none. */
  List<GroupMember> withOtherLogin() {
    return logins.stream()
        .map(Login::member)
        .filter(member ->
            member instanceof NodeState node && !node.setting("masterauth").equals(password))
        .toList();
  }

  /** Servers list a user's passwords in the order in which they were added. */
  boolean isNewestPassword() {
    return withPasswords().stream()
        .map(holder -> List.copyOf(holder.rules().hashes()))
        .allMatch(hashes -> hashes.getLast().equals(hash()));
  }

  Set<String> oldHashes(Class<? extends GroupMember> kind) {
    return holders.stream()
        .filter(holder -> kind.isInstance(holder.member()))
        .flatMap(holder -> holder.rules().hashes().stream())
        .filter(other -> !other.equals(hash()))
        .collect(Collectors.toSet());
  }

  boolean hasOldPasswords() {
    return !oldHashes(GroupMember.class).isEmpty();
  }

  String hash() {
    return AclRules.hash(password);
  }

  List<NodeChange> addPassword() {
    return changes(
        withPasswords(), holder -> List.of(Edit.withoutUndo("ACL", "SETUSER", user, "#" + hash())));
  }

  List<NodeChange> moveLogins() {
    Map<GroupMember, List<Edit>> edits = new LinkedHashMap<>();
    for (Login login : logins) {
      List<Edit> own = edits.computeIfAbsent(login.member(), member -> new ArrayList<>());
      if (login.namesUser()) { // AUTH without a name fails where no password is set.
        own.add(set(login, login.userSetting(), user));
      }
      own.add(set(login, login.setting(), password));
    }
    return edits.entrySet().stream()
        .map(one -> new NodeChange(one.getKey(), one.getValue()))
        .toList();
  }

  private static Edit set(Login login, String setting, String value) {
    List<String> command = new ArrayList<>(login.command());
    command.addAll(List.of(setting, value));
    return new Edit(command, List.of());
  }

  List<NodeChange> removeOldPasswords(Class<? extends GroupMember> kind) {
    Edit reset = Edit.withoutUndo("ACL", "SETUSER", user, "resetpass", "#" + hash());
    // Otherwise the file would keep the old password.
    Edit requirepass = Edit.withoutUndo("CONFIG", "SET", "requirepass", password);
    return changes(
        holders.stream().filter(holder -> kind.isInstance(holder.member())).toList(),
        holder -> holder.hasRequirepass() ? List.of(reset, requirepass) : List.of(reset));
  }

  private static List<NodeChange> changes(List<Holder> some, Function<Holder, List<Edit>> edits) {
    return some.stream()
        .map(holder -> new NodeChange(holder.member(), edits.apply(holder)))
        .toList();
  }
}
