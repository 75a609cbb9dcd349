package io.sentinelha.core.config;

import io.sentinelha.core.config.StateFileContent.Replacement;
import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.engine.SavedRole;
import io.sentinelha.quorum.view.View;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Removes from a state file what belongs to a {@code monitor} address or a {@code requirepass} that
 * the operator has changed since the last start. {@link StateFileOverlay} compares each directive
 * only with itself, but these two lines also decide whether other saved directives still hold.
 */
final class SupersededState {

  private static final String DEFAULT_USER = "default";

  private final ParsedConfig configured;
  private final Origin origin;
  private final Map<String, Replacement> server;
  private final Map<String, Map<String, Replacement>> masters;
  private final Map<String, View> views;
  private final Map<String, SavedRole> roles;

  private SupersededState(StateFileContent saved, String name, ParsedConfig configured) {
    this.configured = configured;
    this.origin = Origin.file(name);
    this.server = new LinkedHashMap<>(saved.server());
    this.masters = new LinkedHashMap<>(saved.masters());
    this.views = new LinkedHashMap<>(saved.views());
    this.roles = new LinkedHashMap<>(saved.roles());
  }

  /**
   * Returns what is left to apply.
   *
   * @param name the state file's path, for messages
   * @param configured the configuration without the state file; it receives the warnings
   */
  static StateFileContent remove(StateFileContent saved, String name, ParsedConfig configured) {
    SupersededState state = new SupersededState(saved, name, configured);
    saved.masters().forEach(state::checkAddress);
    saved.requirePassHash().ifPresent(state::checkPassword);
    return new StateFileContent(
        state.server,
        saved.sentinel(),
        state.masters,
        saved.removed(),
        state.views,
        state.roles,
        saved.requirePassHash());
  }

  private void checkAddress(String name, Map<String, Replacement> saved) {
    MasterDraft line = configured.state.masters.get(name);
    Replacement monitor = saved.get(Directive.MONITOR);
    if (line == null || monitor == null) {
      return;
    }
    List<String> address = List.of(line.address.host(), Integer.toString(line.address.port()));
    if (names(monitor.over(), address) || names(monitor.value(), address)) {
      return;
    }
    Map<String, Replacement> left = new LinkedHashMap<>(saved);
    left.keySet().removeAll(KnownNodes.DIRECTIVES);
    // With the saved epoch, this supervisor and peers that name another master would never agree.
    left.remove("config-epoch");
    left.put(
        Directive.MONITOR,
        new Replacement(moved(monitor.value(), address), moved(monitor.over(), address)));
    masters.put(name, left);
    // A view keeps a lossless group from being created twice, but would lead to its members.
    Replacement replicas = saved.get("known-replica");
    if (replicas == null || !names(replicas.value(), address)) {
      views.remove(name);
      roles.remove(name); // It would spread to the other group.
    }
    configured.warn(
        origin,
        Directive.MONITOR,
        Optional.of(name),
        "is ignored: the configuration was changed to "
            + line.address
            + " since the last start, so the saved master, replicas and peers are dropped");
  }

  private static boolean names(List<List<String>> lines, List<String> address) {
    return lines.stream().anyMatch(line -> line.size() >= 2 && line.subList(0, 2).equals(address));
  }

  /** The same lines with another address, so that the quorum is merged as usual. */
  private static List<List<String>> moved(List<List<String>> lines, List<String> address) {
    return lines.stream()
        .map(line -> line.size() == 3 ? List.of(address.get(0), address.get(1), line.get(2)) : line)
        .toList();
  }

  /** A deleted {@code requirepass} opens nothing, and a configured user overrides it anyway. */
  private void checkPassword(String hashAtLastStart) {
    Replacement users = server.get(Directive.USER);
    Optional<String> hash = configured.server.requirePass.map(DefaultUser::hash);
    if (users == null
        || hash.isEmpty()
        || hash.get().equals(hashAtLastStart)
        || configured.server.defaultUser.isPresent()) {
      return;
    }
    List<List<String>> lines =
        users.value().stream().map(user -> withDefaultPassword(user, "#" + hash.get())).toList();
    if (!lines.equals(users.value())) {
      server.put(Directive.USER, new Replacement(lines, users.over()));
      configured.warn(
          origin,
          "requirepass",
          Optional.empty(),
          "was changed since the last start, and replaces the saved passwords of user 'default'");
    }
  }

  /** A user that has the password already may be in a rotation, and keeps its other one. */
  private static List<String> withDefaultPassword(List<String> user, String password) {
    if (user.indexOf(DEFAULT_USER) != 0 || user.contains(password)) {
      return user;
    }
    List<String> rules = new ArrayList<>(user);
    rules.removeIf(rule -> rule.equals("nopass") || rule.startsWith("#") || rule.startsWith(">"));
    rules.add(password);
    return rules;
  }
}
