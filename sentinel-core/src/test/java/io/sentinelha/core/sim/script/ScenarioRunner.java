package io.sentinelha.core.sim.script;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.ProxyProgress;
import io.sentinelha.core.engine.ProxyState;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedHost;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulatedSupervisor;
import io.sentinelha.core.sim.SimulationRun;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Executes the commands of a scenario file against a simulated group and records the transcript.
 */
final class ScenarioRunner {

  /** Outlasts the startup period, during which a pause does not trigger TILT. */
  private static final long SETTLE_MILLIS = 13_000;

  private static final long DISCOVERY_MILLIS = 30_000;
  private static final String UNKNOWN_PEER_ID = "f".repeat(40);

  private final SimulationRun world;
  private final long begin;
  private List<String> lines = new ArrayList<>();

  private ScenarioRunner(SimulationRun world) {
    this.world = world;
    this.begin = world.scheduler.now();
    world.members().forEach(m -> m.onNotice(this::onNotice));
  }

  /** Builds the group that the scenario's first command describes, and lets it settle. */
  static ScenarioRunner set(String command) {
    Map<String, String> options = new HashMap<>();
    for (String word : command.split(" +")) {
      int sign = word.indexOf('=');
      if (sign > 0) {
        options.put(word.substring(0, sign), word.substring(sign + 1));
      }
    }
    SimulationRun world = new SimulationRun(number(options, "seed", 1));
    for (String group : options.getOrDefault("primaries", SimulationRun.MASTER).split(",")) {
      world.addGroup(group, (int) number(options, "replicas", 2));
    }
    if (settings(options).isLossless()) {
      world.servers().forEach(server -> server.setGuard(settings(options).enforcedGuard()));
    }
    for (int i = 0; i < number(options, "supervisors", 3); i++) {
      world.begin(world.addSupervisor(settings(options)));
    }
    long end = world.scheduler.now() + DISCOVERY_MILLIS;
    while (!world.isDiscoveryComplete() && world.scheduler.now() < end) {
      world.run(10);
    }
    world.run(SETTLE_MILLIS);
    return new ScenarioRunner(world);
  }

  private static PrimarySettings settings(Map<String, String> options) {
    Guard guard =
        options.containsKey("guard") ? new Guard((int) number(options, "guard", 0), 10) : Guard.OFF;
    PrimarySettings settings =
        PrimarySettings.defaults((int) number(options, "quorum", 2))
            .withDownAfterMillis(duration(options, "down-after", "1s"))
            .withRefusedDownAfterMillis(duration(options, "refused-down-after", "0s"))
            .withRebootDownAfterMillis(duration(options, "reboot-down-after", "0s"))
            .withFailoverTimeoutMillis(duration(options, "failover-timeout", "10s"))
            .withParallelSyncs((int) number(options, "parallel-syncs", 1))
            .withGuard(guard);
    return "lossless".equals(options.get("write-safety"))
        ? settings.withWriteSafety(WriteSafety.LOSSLESS)
        : settings;
  }

  private static long number(Map<String, String> options, String name, long otherwise) {
    return Long.parseLong(options.getOrDefault(name, Long.toString(otherwise)));
  }

  private static long duration(Map<String, String> options, String name, String otherwise) {
    return duration(options.getOrDefault(name, otherwise));
  }

  private static long duration(String text) {
    return text.endsWith("ms")
        ? Long.parseLong(text.substring(0, text.length() - 2))
        : 1_000 * Long.parseLong(text.substring(0, text.length() - 1));
  }

  /** Executes commands and returns their transcript. */
  List<String> play(List<String> commands) {
    lines = new ArrayList<>();
    commands.forEach(this::execute);
    return lines;
  }

  private void execute(String command) {
    String[] w = command.split(" +");
    switch (w[0]) {
      case "run" -> world.run(duration(w[1]));
      case "state" -> state();
      case "heal" -> world.network.heal();
      case "cut" -> world.network.cut(host(w[1]), host(w[2]));
      case "isolate" -> world.isolate(host(w[1]));
      case "kill" -> names(w).forEach(n -> host(n).kill());
      case "power-off" -> names(w).forEach(n -> host(n).powerOff());
      case "restart" -> names(w).forEach(n -> host(n).restart());
      case "restart-empty" -> data(w[1]).restart(SimulatedDataServer.StartupData.EMPTY);
      case "pause" -> names(w).forEach(n -> host(n).pause());
      case "resume" -> names(w).forEach(n -> host(n).resume());
      default -> executeSpecial(command, w);
    }
  }

  private void executeSpecial(String command, String[] w) {
    switch (w[0]) {
      case "priority" -> data(w[1]).setPriority(Integer.parseInt(w[2]));
      case "zone" -> data(w[1]).zone = w[2];
      case "foreign" -> data(w[1]).makeForeign();
      case "set-guard" -> data(w[1]).setGuard(new Guard(Integer.parseInt(w[2]), 10));
      case "refuse-transactions" -> data(w[1]).refusesTransactions = true;
      case "fail-disk" -> supervisor(w[1]).failDisk(true);
      case "slow-disk" -> supervisor(w[1]).slowDisk(Integer.parseInt(w[2]));
      case "mend-disk" -> supervisor(w[1]).failDisk(false);
      case "failover" -> ask(w[1], id -> new Event.ForceFailover(id, w[2]));
      case "remove" -> ask(w[1], id -> new Event.Remove(id, w[2]));
      case "reset" -> ask(w[1], id -> new Event.Reset(id, List.of(w[2])));
      case "set" -> ask(w[1], id -> new Event.Set(id, w[2], Arrays.asList(w).subList(3, w.length)));
      case "monitor" ->
          ask(w[1], id -> new Event.Monitor(id, w[2], host(w[3]).address, Integer.parseInt(w[4])));
      case "switchover" -> ask(w[1], id -> new Event.Switchover(id, w[2], Optional.empty(), 5_000));
      case "proxy" -> proxy(w);
      case "progress" -> progress(w);
      case "hello" -> hello(w);
      default -> throw new IllegalArgumentException("unknown scenario command:  " + command);
    }
  }

  private static List<String> names(String[] words) {
    return Arrays.asList(words).subList(1, words.length);
  }

  /** Injects a hello message: {@code hello s1 from=10.0.1.9 epoch=5 primary=p at=p2 config=5}. */
  private void hello(String[] w) {
    Map<String, String> options = new HashMap<>();
    Arrays.stream(w).skip(2).map(x -> x.split("=", 2)).forEach(x -> options.put(x[0], x[1]));
    Endpoint at = host(options.getOrDefault("at", "?")).address;
    String payload =
        String.join(
            ",",
            options.getOrDefault("from", "10.0.1.99"),
            "26379",
            UNKNOWN_PEER_ID,
            options.getOrDefault("epoch", "0"),
            options.getOrDefault("primary", SimulationRun.MASTER),
            at.host(),
            Integer.toString(at.port()),
            options.getOrDefault("config", "0"));
    supervisor(w[1]).ask(id -> new Event.HelloTold(payload), reply -> {});
  }

  /**
   * A proxy reports: {@code proxy s1 a}. With {@code quiet}, it has drained for the supervisor's
   * hold and is on the master that the supervisor announces.
   */
  private void proxy(String[] w) {
    ProxyState told = supervisor(w[1]).master(SimulationRun.MASTER).proxies();
    long hold = w.length > 3 ? told.holdId() : 0;
    var status = new ProxyState.Status(w[2], w[2] + ":6379", "", 1, hold, told.epoch());
    supervisor(w[1]).ask(id -> new Event.ProxyReported(SimulationRun.MASTER, status), reply -> {});
  }

  /** {@code progress s1 a STEPS PREPARED-EPOCH WRITABLE-EPOCH}, and the report that follows it. */
  private void progress(String[] w) {
    var progress =
        new ProxyProgress(true, Long.parseLong(w[3]), Long.parseLong(w[4]), Long.parseLong(w[5]));
    supervisor(w[1])
        .ask(id -> new Event.ProxyProgressed(SimulationRun.MASTER, w[2], progress), reply -> {});
    proxy(new String[] {w[0], w[1], w[2]});
  }

  private void ask(String name, java.util.function.LongFunction<Event> command) {
    supervisor(name)
        .ask(
            command,
            reply -> {
              if (reply instanceof EngineReply.Refused refused) {
                record(name, "refuses: " + refused.text());
              }
            });
  }

  private void state() {
    for (String group : world.groups()) {
      String named =
          world.members().stream()
              .map(m -> m.name + " " + (m.isAlive() ? nameOf(m.addressOf(group)) : "dead"))
              .collect(Collectors.joining(", "));
      record(group, "named by " + named);
      String roles =
          world.dataOf(group).stream()
              .map(d -> d.name + " " + role(d))
              .collect(Collectors.joining(", "));
      record(group, "served by " + roles);
    }
  }

  private String role(SimulatedDataServer node) {
    if (!node.isAlive()) {
      return "dead";
    }
    return node.isMaster() ? "primary" : "follows " + nameOf(node.follows());
  }

  private String nameOf(Optional<Endpoint> address) {
    return address
        .map(at -> world.host(at).map(h -> h.name).orElse(at.toString()))
        .orElse("nobody");
  }

  private SimulatedHost host(String name) {
    return world.allHosts().stream()
        .filter(h -> h.name.equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("unknown host  " + name));
  }

  private SimulatedDataServer data(String name) {
    return (SimulatedDataServer) host(name);
  }

  private SimulatedSupervisor supervisor(String name) {
    return (SimulatedSupervisor) host(name);
  }

  // The transcript.

  private void onNotice(SimulatedSentinel who, Notice notice) {
    record(who.name, notice.event() + " " + brief(notice.details()));
  }

  private void record(String who, String what) {
    double seconds = (world.scheduler.now() - begin) / 1_000.0;
    lines.add(String.format(Locale.ROOT, "%7.3f %-2s %s", seconds, who, what).stripTrailing());
  }

  /** Replaces addresses and IDs with host names, and removes the resulting repetitions. */
  private String brief(String details) {
    String text = details;
    for (SimulatedHost host : world.allHosts()) {
      text = text.replace(host.address.toString(), host.name);
      String words = host.address.host() + " " + host.address.port();
      text = text.replaceAll(java.util.regex.Pattern.quote(words) + "\\b", host.name);
      if (host instanceof SimulatedSentinel member) {
        text = text.replace(member.runId(), member.name);
      }
    }
    return text.replace(UNKNOWN_PEER_ID, "stranger")
        .replaceAll("\\b(\\w+) \\1 @ (\\w+) \\w+", "$1 @ $2")
        .strip();
  }
}
