package io.sentinelha.core.config.directives;

import static io.sentinelha.core.config.directives.Arguments.isFirst;
import static io.sentinelha.core.config.directives.SentinelDirectives.ifAny;
import static io.sentinelha.core.config.directives.SentinelDirectives.one;
import static io.sentinelha.core.config.directives.StateDirective.always;
import static io.sentinelha.core.config.directives.StateDirective.optional;

import io.sentinelha.core.config.BadValue;
import io.sentinelha.core.config.Program;
import io.sentinelha.core.config.directives.StateDirective.Shape;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.DurableState.Peer;
import io.sentinelha.core.engine.DurableState.Primary;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Removal;
import io.sentinelha.core.engine.TextRule;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.engine.ZoneSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The {@code sentinel} directives that are about one primary, in the order in which Redis writes
 * them.
 */
public final class PrimaryDirectives {

  public static final String MONITOR = "monitor";

  /** Why a line has no effect that says what another said. */
  static final String SAID = "has no effect: it was said before";

  public static final List<StateDirective<PrimaryDraft, Primary>> ALL =
      List.of(
          new StateDirective<>(
              Directive.primary(
                  MONITOR, "<ip> <port> <quorum>", "", "watch this master; agreement of quorum"),
              3,
              3,
              Shape.ALWAYS,
              PrimaryDirectives::watch,
              PrimaryDirectives::showWatch,
              draft -> {}),
          setting(
              Directive.primary(
                  "down-after-milliseconds", "<ms>", "30000", "silence after which a node is down"),
              (draft, args) ->
                  draft.settings = draft.settings.withDownAfterMillis(args.millis(0, 1)),
              settings -> settings.downAfterMillis()),
          setting(
              Directive.primary(
                  "failover-timeout", "<ms>", "180000", "longest life of a stage of a failover"),
              (draft, args) ->
                  draft.settings = draft.settings.withFailoverTimeoutMillis(args.millis(0, 1)),
              settings -> settings.failoverTimeoutMillis()),
          setting(
              Directive.primary(
                  "parallel-syncs", "<n>", "1", "replicas re-pointed at once after a failover"),
              (draft, args) ->
                  draft.settings = draft.settings.withParallelSyncs(args.natural(0, 0)),
              settings -> settings.parallelSyncs()),
          text(
              Directive.primary(
                  "notification-script", "<path>", "", "program that is run on every warning"),
              (draft, args) -> program(draft, args, draft.settings::withNotificationScript),
              primary -> primary.settings().notificationScript().orElse("")),
          text(
              Directive.primary(
                  "client-reconfig-script", "<path>", "", "program that is run after a switch"),
              (draft, args) -> program(draft, args, draft.settings::withReconfigScript),
              primary -> primary.settings().reconfigScript().orElse("")),
          text(
              Directive.primary("auth-pass", "<password>", "", "password of master and replicas")
                  .hidden(),
              (draft, args) -> login(draft, args, false),
              primary -> primary.settings().auth().password().orElse("")),
          text(
              Directive.primary("auth-user", "<user>", "", "user of master and replicas"),
              (draft, args) -> login(draft, args, true),
              primary -> primary.settings().auth().user().orElse("")),
          setting(
              Directive.primary(
                      "master-reboot-down-after-period",
                      "<ms>",
                      "0",
                      "how long a restarted master may take to answer; 0 for no such rule")
                  .alias("primary-reboot-down-after-period"),
              (draft, args) ->
                  draft.settings = draft.settings.withRebootDownAfterMillis(args.millis(0, 0)),
              settings -> settings.rebootDownAfterMillis()),
          setting(
              Directive.primary(
                      "connection-refused-down-after-milliseconds",
                      "<ms>",
                      "0",
                      "refused connections for this long mean down; 0 for no such rule")
                  .own(),
              (draft, args) ->
                  draft.settings = draft.settings.withRefusedDownAfterMillis(args.millis(0, 0)),
              settings -> settings.refusedDownAfterMillis()),
          setting(
              Directive.primary(
                      "min-replicas-to-write",
                      "<n>",
                      "0",
                      "enforced on the master: refuse writes with fewer replicas; 0 for no rule")
                  .own(),
              (draft, args) -> guard(draft, args.natural(0, 0), lag(draft)),
              settings -> settings.guard().minReplicas()),
          setting(
              Directive.primary(
                      "min-replicas-max-lag",
                      "<s>",
                      "10",
                      "enforced on the master: how old a replica's last word may be")
                  .own(),
              (draft, args) -> guard(draft, least(draft), args.natural(0, 1)),
              settings -> settings.guard().maxLagSeconds()),
          text(
              Directive.primary(
                      "promotion-order",
                      "<priority|offset>",
                      "priority",
                      "what decides first between replicas that are fit: their priority, or who has"
                          + " the most data")
                  .own(),
              (draft, args) ->
                  draft.settings =
                      draft.settings.withOffsetFirst(isFirst(args.value(0), "offset", "priority")),
              primary -> primary.settings().offsetFirst() ? "offset" : ""),
          setting(
              Directive.primary(
                      "priority-max-lag",
                      "<ms>",
                      "5000",
                      "how far a replica may be behind the master for its priority to count")
                  .own(),
              (draft, args) ->
                  draft.settings = draft.settings.withPriorityMaxLagMillis(args.millis(0, 0)),
              settings -> settings.priorityMaxLagMillis()),
          text(
              Directive.primary(
                      "failover-pauses-writes",
                      "<yes|no>",
                      "yes",
                      "whether SENTINEL FAILOVER lets writes wait, so that none is lost")
                  .own(),
              (draft, args) ->
                  draft.settings =
                      draft.settings.withFailsOverAtOnce(!isFirst(args.value(0), "yes", "no")),
              primary -> primary.settings().failsOverAtOnce() ? "no" : ""),
          text(
              Directive.primary(
                      "postpone-failover-on-writes",
                      "<yes|no>",
                      "yes",
                      "whether a failover waits, for at most failover-timeout, while the replicas of"
                          + " an unreachable master still receive client writes")
                  .own(),
              (draft, args) ->
                  draft.settings =
                      draft.settings.withPostponesOnWrites(isFirst(args.value(0), "yes", "no")),
              primary -> primary.settings().postponesOnWrites() ? "" : "no"),
          setting(
              Directive.primary(
                      "failover-cooldown",
                      "<ms>",
                      "0",
                      "how long after a failover none begins by itself; 0 for no such rule")
                  .own(),
              (draft, args) ->
                  draft.settings = draft.settings.withFailoverCooldownMillis(args.millis(0, 0)),
              settings -> settings.failoverCooldownMillis()),
          new StateDirective<>(
              Directive.primary(
                      "failover-pause",
                      "<until> <stamp> <reason>",
                      "",
                      "SENTINEL PAUSE is in effect until then, in milliseconds since 1970")
                  .own(),
              3,
              3,
              Shape.MANY,
              PrimaryDirectives::pause,
              primary -> primary.pause().map(PrimaryDirectives::words).stream().toList(),
              draft -> draft.pause = Optional.empty()),
          new StateDirective<>(
              Directive.primary(
                      "removal",
                      "<kind> <subject> <stamp> <state>",
                      "",
                      "a replica or supervisor that was removed by a command")
                  .own(),
              Removal.WORDS,
              Removal.WORDS,
              Shape.MANY,
              PrimaryDirectives::removal,
              primary -> primary.removals().stream().map(Removal::words).toList(),
              draft -> draft.removals.clear()),
          text(
              Directive.primary(
                      "write-safety",
                      "<none|guarded|lossless|linearizable>",
                      "none",
                      "how much is done so that no acknowledged write is lost")
                  .own(),
              (draft, args) ->
                  draft.settings = draft.settings.withWriteSafety(writeSafety(args.value(0))),
              primary -> {
                WriteSafety level = primary.settings().writeSafety();
                return level == WriteSafety.NONE ? "" : level.wireName();
              }),
          zoneOption(
              "zone-policy",
              "<none|prefer|require>",
              "whether a failover keeps the master in its zone"),
          zoneOption(
              "node-zones",
              "<host:port=zone,...>",
              "zones of the nodes whose INFO has no availability_zone"),
          zoneOption("failback-node", "<host:port>", "switch over to this node once it is healthy"),
          zoneOption(
              "failback-zone",
              "<zone>",
              "switch over to this zone once a replica there is healthy"),
          zoneOption(
              "failback-after", "<ms>", "how long a replica must be healthy before a failback"),
          always(
              Directive.primary("config-epoch", "<n>", "0", "version of the master's address"),
              (draft, args) -> draft.configEpoch = draft.configEpoch.max(args.epoch(0)),
              primary -> one(primary.configEpoch().toString())),
          always(
              Directive.primary("leader-epoch", "<n>", "0", "epoch of the last vote given"),
              (draft, args) -> draft.leaderEpoch = draft.leaderEpoch.max(args.epoch(0)),
              primary -> one(primary.leaderEpoch().toString())),
          new StateDirective<>(
              Directive.primary("known-replica", "<ip> <port>", "", "a replica seen before")
                  .alias("known-slave"),
              2,
              2,
              Shape.MANY,
              PrimaryDirectives::replica,
              primary -> primary.replicas().stream().map(PrimaryDirectives::words).toList(),
              draft -> draft.replicas.clear()),
          new StateDirective<>(
              Directive.primary("known-sentinel", "<ip> <port> <id>", "", "a peer seen before"),
              2,
              3,
              Shape.MANY,
              PrimaryDirectives::peer,
              primary -> primary.peers().stream().map(PrimaryDirectives::words).toList(),
              draft -> draft.peers.clear()),
          new StateDirective<>(
              Directive.primary(
                  "rename-command", "<old> <new>", "", "its servers call a command otherwise"),
              2,
              2,
              Shape.MANY,
              PrimaryDirectives::renameCommand,
              primary -> words(primary.settings().renamedCommands()),
              draft -> draft.renamedCommands.clear()));

  private PrimaryDirectives() {}

  private static StateDirective<PrimaryDraft, Primary> setting(
      Directive info,
      StateDirective.Effect<PrimaryDraft> effect,
      Function<PrimarySettings, Number> value) {
    return optional(info, effect, primary -> one(value.apply(primary.settings()).toString()));
  }

  private static StateDirective<PrimaryDraft, Primary> text(
      Directive info, StateDirective.Effect<PrimaryDraft> effect, Function<Primary, String> value) {
    return optional(info, effect, primary -> ifAny(value.apply(primary)));
  }

  private static StateDirective<PrimaryDraft, Primary> zoneOption(
      String name, String form, String meaning) {
    String standard = ZoneSettings.DEFAULT.options().getOrDefault(name, "");
    return text(
        Directive.primary(name, form, standard, meaning).own(),
        (draft, args) -> {
          try {
            draft.settings =
                draft.settings.withZones(draft.settings.zones().with(name, args.value(0)));
          } catch (IllegalArgumentException e) {
            throw new BadValue(String.valueOf(e.getMessage()), args.value(0));
          }
        },
        primary -> primary.settings().zones().options().getOrDefault(name, ""));
  }

  private static WriteSafety writeSafety(String value) throws BadValue {
    return WriteSafety.of(value)
        .orElseThrow(() -> new BadValue("must be none, guarded, lossless or linearizable", value));
  }

  /** Taken even if it is missing: a supervisor that runs must still be able to save. */
  private static void program(
      PrimaryDraft draft, Arguments args, Function<String, PrimarySettings> with) throws BadValue {
    String path = args.value(0);
    draft.settings = with.apply(path);
    if (!Program.canRun(draft.directory, path)) {
      throw new BadValue(ThisMachine.NOT_A_PROGRAM, path);
    }
  }

  /** A primary that is not known yet. */
  public static PrimaryDraft define(String name, Arguments args, Path directory) throws BadValue {
    return new PrimaryDraft(name, args.endpoint(0), quorum(args), directory);
  }

  private static void watch(PrimaryDraft draft, Arguments args) throws BadValue {
    draft.address = args.endpoint(0);
    draft.settings = draft.settings.withQuorum(quorum(args));
  }

  private static int quorum(Arguments args) throws BadValue {
    return (int) args.integer(2, "quorum", 1, Integer.MAX_VALUE);
  }

  private static List<List<String>> showWatch(Primary primary) {
    Endpoint at = primary.address();
    return one(
        at.host(), Integer.toString(at.port()), Integer.toString(primary.settings().quorum()));
  }

  private static void login(PrimaryDraft draft, Arguments args, boolean user) throws BadValue {
    String text = args.value(0);
    draft.login(login -> user ? login.withUser(text) : login.withPassword(text));
  }

  private static void guard(PrimaryDraft draft, int least, int lag) {
    draft.settings = draft.settings.withGuard(new Guard(least, lag));
  }

  private static int least(PrimaryDraft draft) {
    return draft.settings.guard().minReplicas();
  }

  private static int lag(PrimaryDraft draft) {
    return draft.settings.guard().maxLagSeconds();
  }

  private static void replica(PrimaryDraft draft, Arguments args) throws BadValue {
    Endpoint replica = args.endpoint(0);
    if (!draft.replicas.add(replica)) {
      throw BadValue.harmless(SAID, replica.toString());
    }
  }

  /** Without an id the line is of an early version of Redis and tells nothing that can be used. */
  private static void peer(PrimaryDraft draft, Arguments args) throws BadValue {
    if (args.count() == 2) {
      return;
    }
    Peer peer = new Peer(args.value(2), args.endpoint(0));
    if (!TextRule.isId(peer.runId())) {
      throw BadValue.harmless(
          "is ignored: no supervisor has an id with blanks, commas or controls, an empty one or one"
              + " of more than "
              + TextRule.LONGEST_NAME
              + " bytes",
          peer.runId());
    }
    Peer before = draft.peers.putIfAbsent(peer.runId(), peer);
    if (peer.equals(before)) {
      throw BadValue.harmless(SAID, peer.runId());
    }
    if (before != null) {
      throw new BadValue("must name a peer once", peer.runId());
    }
  }

  private static void pause(PrimaryDraft draft, Arguments args) throws BadValue {
    long until = args.integer(0, "end", 0, Long.MAX_VALUE);
    long stamp = args.integer(1, "stamp", 0, Long.MAX_VALUE);
    draft.pause = Optional.of(new DurableState.Pause(stamp, until, args.value(2)));
  }

  private static void removal(PrimaryDraft draft, Arguments args) throws BadValue {
    Removal removal =
        Removal.parse(args.values())
            .orElseThrow(
                () ->
                    new BadValue(
                        "must be as the supervisor wrote it", String.join(" ", args.values())));
    if (draft.removals.stream().anyMatch(r -> r.isAbout(removal.kind(), removal.subject()))) {
      throw BadValue.harmless(SAID, removal.subject());
    }
    draft.removals.add(removal);
  }

  private static List<String> words(DurableState.Pause pause) {
    return List.of(Long.toString(pause.until()), Long.toString(pause.stamp()), pause.reason());
  }

  private static void renameCommand(PrimaryDraft draft, Arguments args) throws BadValue {
    String old = args.name(0, "old name").toUpperCase(Locale.ROOT);
    String renamed = args.name(1, "new name");
    if (old.isEmpty() || renamed.isEmpty()) {
      throw new BadValue("must have two names that are not empty");
    }
    String before = draft.renamedCommands.putIfAbsent(old, renamed);
    if (renamed.equals(before)) {
      throw BadValue.harmless(SAID, old);
    }
    if (before != null) {
      throw new BadValue("must rename a command once", old);
    }
  }

  private static List<String> words(Endpoint endpoint) {
    return List.of(endpoint.host(), Integer.toString(endpoint.port()));
  }

  private static List<String> words(Peer peer) {
    List<String> address = words(peer.address());
    return List.of(address.get(0), address.get(1), peer.runId());
  }

  /** Sorted, because a map has no order and lines should not wander. */
  private static List<List<String>> words(Map<String, String> renamed) {
    return renamed.entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .map(entry -> List.of(entry.getKey(), entry.getValue()))
        .toList();
  }
}
