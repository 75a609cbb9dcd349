package io.sentinelha.core.config;

import static io.sentinelha.core.config.MonitorLines.arguments;
import static io.sentinelha.core.config.MonitorLines.moved;

import io.sentinelha.core.config.StateFileContent.Replacement;
import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LineChange;
import io.sentinelha.core.engine.SavedCopy;
import io.sentinelha.core.engine.SavedRole;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.quorum.view.View;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
  private final Map<String, LineChange> lineChanges;
  private final Map<String, StockMemory> stock;
  private final Map<String, Map<Endpoint, SavedCopy>> copies;
  private final Map<String, String> lastAddresses;

  private SupersededState(StateFileContent saved, String name, ParsedConfig configured) {
    this.configured = configured;
    this.origin = Origin.file(name);
    this.server = new LinkedHashMap<>(saved.server());
    this.masters = new LinkedHashMap<>(saved.masters());
    this.views = new LinkedHashMap<>(saved.views());
    this.roles = new LinkedHashMap<>(saved.roles());
    this.lineChanges = new LinkedHashMap<>(saved.lineChanges());
    this.stock = new LinkedHashMap<>(saved.stock());
    this.copies = new LinkedHashMap<>(saved.copies());
    this.lastAddresses = new HashMap<>();
    Stream.ofNullable(saved.sentinel().get("known-address"))
        .flatMap(lines -> lines.value().stream())
        .filter(line -> line.size() == 2)
        .forEach(line -> lastAddresses.put(line.get(0), line.get(1)));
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
        state.lineChanges,
        state.stock,
        state.copies,
        saved.requirePassHash());
  }

  private void checkAddress(String name, Map<String, Replacement> saved) {
    MasterDraft line = configured.state.masters.get(name);
    Replacement monitor = saved.get(Directive.MONITOR);
    if (line == null || monitor == null) {
      return;
    }
    if (names(monitor.over(), arguments(line.address))) {
      return;
    }
    List<Endpoint> nodes = new ArrayList<>(addresses(monitor));
    nodes.addAll(addresses(saved.get("known-replica")));
    Optional<Endpoint> named = SameServer.among(nodes, line.address, lastAddresses);
    lineChanges.remove(name);
    if (named.isEmpty() && !SameServer.cannotTell(nodes, line.address)) {
      dropGroup(name, saved, monitor, line.address);
      return;
    }
    // A playbook that notes the master of the day makes the same edit as an operator who moves it.
    Map<String, Replacement> kept = new LinkedHashMap<>(saved);
    kept.put(Directive.MONITOR, overLine(monitor, line));
    masters.put(name, kept);
    if (named.isEmpty()) {
      lineChanges.put(name, new LineChange(LineChange.Stage.UNRESOLVED, line.address));
    } else if (!addresses(monitor).contains(named.get())) {
      lineChanges.put(name, new LineChange(LineChange.Stage.OPEN, named.get()));
    }
  }

  /** The saved master, as if it had been saved over the present line. */
  private static Replacement overLine(Replacement monitor, MasterDraft line) {
    if (!monitor.over().isEmpty()) {
      return new Replacement(monitor.value(), moved(monitor.over(), arguments(line.address)));
    }
    // The master was added at run time, and has been given a line since.
    List<List<String>> lines =
        MasterDraft.render(
            Directives.master(Directive.MONITOR).orElseThrow(), line.build(ParsedConfig.NO_ID));
    return new Replacement(moved(lines, monitor.value().get(0)), lines);
  }

  /** The line names a server that was never a node of the group, as on a cloned machine. */
  private void dropGroup(
      String name, Map<String, Replacement> saved, Replacement monitor, Endpoint line) {
    List<String> address = arguments(line);
    Map<String, Replacement> left = new LinkedHashMap<>(saved);
    left.keySet().removeAll(KnownNodes.DIRECTIVES);
    // With the saved epoch, this supervisor and peers that name another master would never agree.
    left.remove("config-epoch");
    left.put(
        Directive.MONITOR,
        new Replacement(moved(monitor.value(), address), moved(monitor.over(), address)));
    masters.put(name, left);
    views.remove(name); // It would lead to the former group's members.
    stock.remove(name);
    copies.remove(name);
    roles.remove(name); // It would spread to the other group.
    configured.warn(
        origin,
        Directive.MONITOR,
        Optional.of(name),
        "is ignored: the configuration was changed to "
            + line
            + " since the last start, so the saved master, replicas and peers are dropped");
  }

  /** The overlay reports a line that is invalid. */
  private static List<Endpoint> addresses(@Nullable Replacement saved) {
    return (saved == null ? List.<List<String>>of() : saved.value())
        .stream()
            .filter(line -> line.size() >= 2 && line.get(1).matches("\\d{1,5}"))
            .filter(line -> Integer.parseInt(line.get(1)) <= 65_535)
            .map(line -> new Endpoint(line.get(0), Integer.parseInt(line.get(1))))
            .toList();
  }

  private static boolean names(List<List<String>> lines, List<String> address) {
    return lines.stream().anyMatch(line -> line.size() >= 2 && line.subList(0, 2).equals(address));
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
