package io.sentinelha.core.config;

import io.sentinelha.core.config.StateLines.Slot;
import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.config.directives.Directive.Scope;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.DurableState.Primary;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SavedRole;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.resp.lines.InvalidValueException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The settings that the operator has changed in the file of a running supervisor. Saves keep the
 * file's value of each until the next start, unless a later command changes the same setting.
 */
record OperatorEdits(Set<Slot> slots) {

  static final OperatorEdits NONE = new OperatorEdits(Set.of());

  private static final Slot ID = new Slot("myid", "");

  OperatorEdits {
    slots = Set.copyOf(slots);
  }

  /**
   * Adds the differences between two versions of the file.
   *
   * @param isValid false if the edit has errors, which may be why a setting seems to be deleted
   */
  OperatorEdits withEdit(ConfigSnapshot before, ConfigSnapshot after, boolean isValid) {
    Set<Slot> edited = before.differences(after);
    if (!isValid) {
      edited.removeIf(slot -> after.value(slot).isEmpty());
    }
    // A template lacks what the supervisor has learned, which is no order to forget it.
    edited.removeIf(slot ->
        (slot.equals(ID) || KnownNodes.DIRECTIVES.contains(slot.directive()))
            && before.value(slot).containsAll(after.value(slot)));
    edited.addAll(slots);
    return new OperatorEdits(edited);
  }

  /** Drops the edits that a change at run time has superseded. A failover supersedes no move. */
  OperatorEdits withChange(ConfigSnapshot before, ConfigSnapshot after) {
    Set<Slot> changed = before.differences(after);
    changed.removeIf(slot ->
        slot.directive().equals(ConfigSnapshot.ADDRESS)
            && before.master(slot.master()).isPresent()
            && after.master(slot.master()).isPresent());
    Set<Slot> left = new HashSet<>(slots);
    left.removeAll(changed);
    return new OperatorEdits(left);
  }

  /**
   * Drops the edits that change nothing. An address that is a known node's is also dropped:
   * templates name the first master, whatever failovers have happened since.
   */
  OperatorEdits effective(ConfigSnapshot file, ConfigSnapshot running) {
    Set<Slot> left = new HashSet<>(slots);
    left.retainAll(file.differences(running));
    for (Primary master : running.state().primaries()) {
      Slot address = new Slot(ConfigSnapshot.ADDRESS, master.name());
      List<Endpoint> nodes = new ArrayList<>(master.replicas());
      nodes.add(master.address());
      if (left.contains(address)
          && file.master(master.name())
              .flatMap(edited -> SameServer.among(nodes, edited.address()))
              .isPresent()) {
        left.remove(address);
      }
    }
    return new OperatorEdits(left);
  }

  /** What the next start must find: the running settings with the file's value for each edit. */
  ConfigSnapshot merge(ConfigSnapshot file, ConfigSnapshot running) {
    if (slots.isEmpty()) {
      return running;
    }
    DurableState state = running.state();
    List<Primary> masters = new ArrayList<>();
    for (Primary master : state.primaries()) {
      Optional<Primary> written = file.master(master.name());
      if (written.isPresent()) {
        masters.add(merge(written.get(), master));
      } else if (!has(Directive.MONITOR, master.name())) {
        masters.add(master);
      }
    }
    for (Primary added : file.state().primaries()) {
      if (has(Directive.MONITOR, added.name()) && running.master(added.name()).isEmpty()) {
        masters.add(added);
      }
    }
    StateDraft global = new StateDraft();
    for (Directive directive : Directives.of(Scope.SENTINEL)) {
      if (directive.shape() == Directive.Shape.UNLESS_DEFAULT) {
        DurableState source = has(directive.name(), "") ? file.state() : state;
        replace(directive, global, StateDraft.render(directive, source));
      }
    }
    String id = slots.contains(ID) ? file.state().myId() : state.myId();
    DurableState merged =
        new DurableState(
            id, state.currentEpoch(), global.build(id).identity(), masters, state.addresses());
    return new ConfigSnapshot(StateNormalizer.of(merged), mergeServer(file, running));
  }

  private Primary merge(Primary file, Primary running) {
    String name = running.name();
    int quorum = (has(ConfigSnapshot.QUORUM, name) ? file : running).settings().quorum();
    // Another address means another group: the old one's replicas must not be attached to it.
    Primary group = has(ConfigSnapshot.ADDRESS, name) ? file : running;
    MasterDraft draft = new MasterDraft(name, group.address(), quorum, Path.of(""));
    draft.settings = running.settings().withQuorum(quorum);
    draft.renamedCommands.putAll(running.settings().renamedCommands());
    for (Directive directive : Directives.of(Scope.PRIMARY)) {
      if (ConfigSnapshot.isOption(directive) && has(directive.name(), name)) {
        replace(directive, draft, MasterDraft.render(directive, file));
      }
    }
    return new Primary(
        name,
        group.address(),
        group.configEpoch(),
        running.leaderEpoch().max(file.leaderEpoch()),
        draft.build(ParsedConfig.NO_ID).settings(),
        has("known-replica", name) ? KnownNodes.replicas(group, file) : group.replicas(),
        has("known-sentinel", name) ? KnownNodes.peers(running, file) : running.peers(),
        running.pause(),
        running.removals(),
        running.view(),
        has(ConfigSnapshot.ADDRESS, name) ? SavedRole.NONE : running.role(),
        group.lineChange(),
        has(ConfigSnapshot.ADDRESS, name) ? StockMemory.NONE : running.stock(),
        has(ConfigSnapshot.ADDRESS, name) ? Map.of() : running.copies());
  }

  private static void replace(Directive directive, ConfigDraft draft, List<List<String>> lines) {
    try {
      StateFileOverlay.replace(directive, draft, lines);
    } catch (InvalidValueException e) {
      return; // Only a script can be invalid here, if it is not installed yet. Its path is stored.
    }
  }

  private Map<String, List<List<String>>> mergeServer(ConfigSnapshot file, ConfigSnapshot running) {
    Map<String, List<List<String>>> server = new LinkedHashMap<>(running.server());
    server.keySet().removeIf(directive -> has(directive, ""));
    if (server.containsKey(Directive.USER)) {
      Map<String, List<String>> users = new LinkedHashMap<>();
      file.users().forEach(line -> users.put(line.get(0), line));
      users
          .keySet()
          .removeIf(user -> !slots.contains(ConfigSnapshot.user(user)) && !running.has(user));
      running.users().stream()
          .filter(line -> !slots.contains(ConfigSnapshot.user(line.get(0))))
          .forEach(line -> users.put(line.get(0), line));
      server.put(Directive.USER, List.copyOf(users.values()));
    }
    return server;
  }

  private boolean has(String directive, String master) {
    return slots.contains(new Slot(directive, master));
  }
}
