package io.sentinelha.core.status.nodeconfig;

import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.engine.AcceptedDifferences;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeFacts;
import io.sentinelha.quorum.snapshot.ServerVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Compares the ACL users of two data nodes. No result contains a password's hash. */
public final class UserDrift {

  /**
   * One user that differs.
   *
   * @param locksOut whether a client of the master could be refused by the other node
   */
  public record Difference(String user, String how, boolean locksOut) {

    public boolean isAccepted(AcceptedDifferences accepted, Endpoint one, Endpoint other) {
      return accepted.covers(AcceptedDifferences.user(user), one, other);
    }

    @Override
    public String toString() {
      return "'" + user + "' " + how;
    }
  }

  private UserDrift() {}

  /** Compares replies to ACL LIST. The nodes' INFO replies show their releases. */
  public static List<Difference> between(
      List<String> masterUsers, NodeFacts master, List<String> nodeUsers, NodeFacts node) {
    if (masterUsers.equals(nodeUsers)) {
      return List.of();
    }
    return between(
        AclRules.parse(masterUsers),
        master.server().version(),
        AclRules.parse(nodeUsers),
        node.server().version());
  }

  /** Those that lock clients out come first. */
  static List<Difference> between(
      Map<String, AclRules> master,
      Optional<ServerVersion> masterVersion,
      Map<String, AclRules> node,
      Optional<ServerVersion> nodeVersion) {
    boolean isSameSeries =
        masterVersion.flatMap(v -> nodeVersion.map(v::isSameSeries)).orElse(false);
    TreeSet<String> names = new TreeSet<>(master.keySet());
    names.addAll(node.keySet());
    List<Difference> found = new ArrayList<>();
    for (String name : names) {
      compare(name, master.get(name), node.get(name), isSameSeries).ifPresent(found::add);
    }
    found.sort((one, other) -> Boolean.compare(other.locksOut(), one.locksOut()));
    return found;
  }

  private static Optional<Difference> compare(
      String name, @Nullable AclRules now, @Nullable AclRules then, boolean isSameSeries) {
    if (now == null || !now.isEnabled()) {
      return then != null && then.isEnabled()
          ? Optional.of(new Difference(name, "is enabled only on the replica", false))
          : Optional.empty();
    }
    if (then == null || !then.isEnabled()) {
      return Optional.of(new Difference(name, "is missing or disabled", true));
    }
    if (!then.acceptsLoginsOf(now)) {
      return Optional.of(new Difference(name, "has different passwords", true));
    }
    boolean isOpenOnlyThen = now.needsPassword() && !then.needsPassword();
    // Such a user accepts any password, but AUTH without a user name is an error for it.
    if (isOpenOnlyThen && name.equals(AclRules.DEFAULT_USER)) {
      return Optional.of(new Difference(name, "has different passwords", true));
    }
    if (!then.roles().equals(now.roles())) {
      return Optional.of(new Difference(name, "has different roles", true));
    }
    Optional<String> role = now.roleThatDiffersAt(then);
    if (role.isPresent()) {
      return Optional.of(
          new Difference(name, "has different permissions in the role '" + role.get() + "'", true));
    }
    if (!then.hasPatternsOf(now)
        || (isSameSeries && !(then.hasCommandsOf(now) && then.hasOtherRulesOf(now)))) {
      return Optional.of(new Difference(name, "has different permissions", true));
    }
    if (isOpenOnlyThen) {
      return Optional.of(new Difference(name, "needs no password on the replica", false));
    }
    return now.acceptsLoginsOf(then)
        ? Optional.empty()
        : Optional.of(new Difference(name, "has an additional password", false));
  }
}
