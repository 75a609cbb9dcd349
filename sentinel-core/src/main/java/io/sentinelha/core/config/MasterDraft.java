package io.sentinelha.core.config;

import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.engine.AcceptedDifferences;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.DurableState.Peer;
import io.sentinelha.core.engine.DurableState.Primary;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.LineChange;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Removal;
import io.sentinelha.core.engine.SavedCopy;
import io.sentinelha.core.engine.SavedRole;
import io.sentinelha.core.engine.SettingOptions;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.view.View;
import io.sentinelha.resp.lines.InvalidValueException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Converts between the {@code sentinel} directives of one master and its durable state. */
final class MasterDraft extends ConfigDraft {
  final String name;
  Endpoint address;
  PrimarySettings settings;
  Epoch configEpoch = Epoch.ZERO;
  Epoch leaderEpoch = Epoch.ZERO;
  final Map<String, String> renamedCommands = new LinkedHashMap<>();
  final Set<Endpoint> replicas = new LinkedHashSet<>();
  final Map<String, Peer> peers = new LinkedHashMap<>();

  Optional<DurableState.Pause> pause = Optional.empty();
  final List<Removal> removals = new ArrayList<>();

  /** No directive sets it: it comes from the state file. */
  Optional<View> view = Optional.empty();

  /** From the state file too. */
  SavedRole role = SavedRole.NONE;

  /** From the state file too. */
  StockMemory stock = StockMemory.NONE;

  /** From the state file too. */
  Map<Endpoint, SavedCopy> copies = Map.of();

  /** From the state file, or from comparing it with the {@code monitor} line. */
  Optional<LineChange> lineChange = Optional.empty();

  /** The base of relative script paths. */
  final Path directory;

  MasterDraft(String name, Endpoint address, int quorum, Path directory) {
    this.name = name;
    this.directory = directory;
    this.address = address;
    this.settings = PrimarySettings.defaults(quorum);
  }

  /** Creates a master from the arguments of its {@code monitor} line. */
  static MasterDraft define(String name, DirectiveArguments args, Path directory)
      throws InvalidValueException {
    return new MasterDraft(name, args.endpoint(0), quorum(args), directory);
  }

  @Override
  void set(Directive directive, DirectiveArguments args) throws InvalidValueException {
    switch (directive.name()) {
      case Directive.MONITOR -> {
        address = args.endpoint(0);
        settings = settings.withQuorum(quorum(args));
      }
      case "notification-script" -> setScript(args.value(0), settings::withNotificationScript);
      case "client-reconfig-script" -> setScript(args.value(0), settings::withReconfigScript);
      case "config-epoch" -> configEpoch = configEpoch.max(args.epoch(0));
      case "leader-epoch" -> leaderEpoch = leaderEpoch.max(args.epoch(0));
      case "failover-pause" -> setPause(args);
      case "removal" -> addRemoval(args);
      case "known-replica" -> addReplica(args.endpoint(0));
      case "known-sentinel" -> addPeer(args);
      case "rename-command" -> renameCommand(args);
      default -> settings = withSetting(directive.name(), args);
    }
  }

  private PrimarySettings withSetting(String directive, DirectiveArguments args)
      throws InvalidValueException {
    String value = args.value(0);
    Guard guard = settings.guard();
    return switch (directive) {
      case "down-after-milliseconds" -> settings.withDownAfterMillis(args.millis(0, 1));
      case "failover-timeout" -> settings.withFailoverTimeoutMillis(args.millis(0, 1));
      case "parallel-syncs" -> settings.withParallelSyncs(args.intAtLeast(0, 0));
      case "auth-pass" -> settings.withAuth(settings.auth().withPassword(value));
      case "auth-user" -> settings.withAuth(settings.auth().withUser(value));
      case "master-reboot-down-after-period" ->
          settings.withRebootDownAfterMillis(args.millis(0, 0));
      case "connection-refused-down-after-milliseconds" ->
          settings.withRefusedDownAfterMillis(args.millis(0, 0));
      case "min-replicas-to-write" ->
          settings.withGuard(new Guard(args.intAtLeast(0, 0), guard.maxLagSeconds()));
      case "min-replicas-max-lag" ->
          settings.withGuard(new Guard(guard.minReplicas(), args.intAtLeast(0, 1)));
      case "promotion-order" -> settings.withOffsetFirst(args.isFirst("offset", "priority"));
      case "priority-max-lag" -> settings.withPriorityMaxLagMillis(args.millis(0, 0));
      case "failover-pauses-writes" -> settings.withFailsOverAtOnce(!args.isFirst("yes", "no"));
      case "postpone-failover-on-writes" ->
          settings.withPostponesOnWrites(args.isFirst("yes", "no"));
      case "max-failover-delay" -> settings.withMaxFailoverDelayMillis(args.millis(0, 0));
      case "failover-cooldown" -> settings.withFailoverCooldownMillis(args.millis(0, 0));
      case "write-safety" -> settings.withWriteSafety(writeSafety(value));
      case "standby-link" -> settings.withStandbyLink(parse(value, SettingOptions::link));
      case AcceptedDifferences.OPTION ->
          settings.withAcceptedDifferences(parse(value, AcceptedDifferences::parse));
      default -> parse(value, text -> settings.withZones(settings.zones().with(directive, text)));
    };
  }

  /** The inverse of {@link #set}: the arguments of each line that expresses the master's state. */
  static List<List<String>> render(Directive directive, Primary master) {
    PrimarySettings settings = master.settings();
    return switch (directive.name()) {
      case Directive.MONITOR -> List.of(arguments(master.address(), "" + settings.quorum()));
      case "down-after-milliseconds" -> line(settings.downAfterMillis());
      case "failover-timeout" -> line(settings.failoverTimeoutMillis());
      case "parallel-syncs" -> line(settings.parallelSyncs());
      case "notification-script" -> line(settings.notificationScript().orElse(""));
      case "client-reconfig-script" -> line(settings.reconfigScript().orElse(""));
      case "auth-pass" -> line(settings.auth().password().orElse(""));
      case "auth-user" -> line(settings.auth().user().orElse(""));
      case "master-reboot-down-after-period" -> line(settings.rebootDownAfterMillis());
      case "connection-refused-down-after-milliseconds" -> line(settings.refusedDownAfterMillis());
      case "min-replicas-to-write" -> line(settings.guard().minReplicas());
      case "min-replicas-max-lag" -> line(settings.guard().maxLagSeconds());
      case "promotion-order" -> line(settings.offsetFirst() ? "offset" : "");
      case "priority-max-lag" -> line(settings.priorityMaxLagMillis());
      case "failover-pauses-writes" -> line(settings.failsOverAtOnce() ? "no" : "");
      case "postpone-failover-on-writes" -> line(settings.postponesOnWrites() ? "" : "no");
      case "max-failover-delay" ->
          settings.maxFailoverDelay().stream().mapToObj(ms -> List.of(Long.toString(ms))).toList();
      case "failover-cooldown" -> line(settings.failoverCooldownMillis());
      case "write-safety" -> line(settings.writeSafety().wireName());
      case AcceptedDifferences.OPTION -> line(settings.acceptedDifferences().toString());
      case "standby-link" -> line(settings.standbyLink().map(Endpoint::toString).orElse(""));
      case "config-epoch" -> line(master.configEpoch());
      case "leader-epoch" -> line(master.leaderEpoch());
      case "failover-pause" -> master.pause().map(MasterDraft::arguments).stream().toList();
      case "removal" -> master.removals().stream().map(Removal::tokens).toList();
      case "known-replica" -> master.replicas().stream().map(MasterDraft::arguments).toList();
      case "known-sentinel" ->
          master.peers().stream().map(peer -> arguments(peer.address(), peer.runId())).toList();
      case "rename-command" -> lines(new TreeMap<>(settings.renamedCommands())); // Stable order.
      default -> line(settings.zones().options().getOrDefault(directive.name(), ""));
    };
  }

  @Override
  void reset(Directive directive) throws InvalidValueException {
    switch (directive.name()) { // No line can state the defaults of these.
      case "max-failover-delay" -> settings = settings.withDefaultMaxFailoverDelay();
      case "notification-script" -> settings = settings.withNotificationScript("");
      case "client-reconfig-script" -> settings = settings.withReconfigScript("");
      default -> super.reset(directive);
    }
  }

  @Override
  void clear(Directive directive) {
    switch (directive.name()) {
      case "failover-pause" -> pause = Optional.empty();
      case "removal" -> removals.clear();
      case "known-replica" -> replicas.clear();
      case "known-sentinel" -> peers.clear();
      case "rename-command" -> renamedCommands.clear();
      default -> throw unhandled(directive);
    }
  }

  private static int quorum(DirectiveArguments args) throws InvalidValueException {
    return (int) args.integer(2, "quorum", 1, Integer.MAX_VALUE);
  }

  private static WriteSafety writeSafety(String value) throws InvalidValueException {
    return WriteSafety.of(value)
        .orElseThrow(() ->
            new InvalidValueException("must be none, guarded, lossless or linearizable", value));
  }

  /** Stores the path even if the script is missing: a running supervisor must be able to save. */
  private void setScript(String path, Function<String, PrimarySettings> with)
      throws InvalidValueException {
    settings = with.apply(path);
    if (!ScriptPaths.canRun(directory, path)) {
      throw new InvalidValueException(HostDependentErrors.NOT_EXECUTABLE, path);
    }
  }

  private void addReplica(Endpoint replica) throws InvalidValueException {
    if (!replicas.add(replica)) {
      throw InvalidValueException.warning(REPEATED, replica.toString());
    }
  }

  private void addPeer(DirectiveArguments args) throws InvalidValueException {
    if (args.count() == 2) {
      return; // Early Redis versions wrote no id, which makes the line useless.
    }
    Peer peer = new Peer(args.value(2), args.endpoint(0));
    if (!TextValidator.isId(peer.runId())) {
      String rule =
          "is ignored: an id has 1 to "
              + TextValidator.MAX_NAME_BYTES
              + " bytes and no spaces, commas or control characters";
      throw InvalidValueException.warning(rule, peer.runId());
    }
    Peer before = peers.putIfAbsent(peer.runId(), peer);
    if (peer.equals(before)) {
      throw InvalidValueException.warning(REPEATED, peer.runId());
    }
    if (before != null) {
      throw new InvalidValueException("must not list a peer id with two addresses", peer.runId());
    }
  }

  private void setPause(DirectiveArguments args) throws InvalidValueException {
    long until = args.integer(0, "end", 0, Long.MAX_VALUE);
    long stamp = args.integer(1, "stamp", 0, Long.MAX_VALUE);
    pause = Optional.of(new DurableState.Pause(stamp, until, args.value(2)));
  }

  private void addRemoval(DirectiveArguments args) throws InvalidValueException {
    String text = String.join(" ", args.values());
    Removal removal =
        Removal.parse(args.values())
            .orElseThrow(() ->
                new InvalidValueException(
                    "is malformed: restore or delete this generated line", text));
    if (removals.stream().anyMatch(r -> r.isAbout(removal.kind(), removal.subject()))) {
      throw InvalidValueException.warning(REPEATED, removal.subject());
    }
    removals.add(removal);
  }

  private void renameCommand(DirectiveArguments args) throws InvalidValueException {
    String old = args.name(0, "old name").toUpperCase(Locale.ROOT);
    String renamed = args.name(1, "new name");
    if (old.isEmpty() || renamed.isEmpty()) {
      throw new InvalidValueException("must have two names that are not empty");
    }
    requireNotRenamed(renamedCommands, old, renamed);
    renamedCommands.put(old, renamed);
  }

  private static List<String> arguments(Endpoint endpoint) {
    return List.of(endpoint.host(), Integer.toString(endpoint.port()));
  }

  private static List<String> arguments(Endpoint endpoint, String last) {
    return List.of(endpoint.host(), Integer.toString(endpoint.port()), last);
  }

  private static List<String> arguments(DurableState.Pause pause) {
    return List.of(Long.toString(pause.until()), Long.toString(pause.stamp()), pause.reason());
  }

  /**
   * Builds the immutable state.
   *
   * @param myId excluded from the peers, because a supervisor that counted itself twice would wait
   *     for a majority that cannot form
   */
  Primary build(String myId) {
    return new Primary(
        name,
        address,
        configEpoch,
        leaderEpoch,
        settings.withRenamedCommands(renamedCommands),
        replicas.stream().filter(replica -> !replica.equals(address)).toList(),
        peers.values().stream().filter(peer -> !peer.runId().equals(myId)).toList(),
        pause,
        removals,
        view,
        role,
        lineChange,
        stock,
        copies);
  }
}
