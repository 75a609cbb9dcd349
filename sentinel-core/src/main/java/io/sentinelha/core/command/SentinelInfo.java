package io.sentinelha.core.command;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.stats.CommandServerStats;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Builds a supervisor's INFO reply, with the section and field names of Redis Sentinel. */
record SentinelInfo(Supplier<SupervisorView> view, LongSupplier clock, ProcessAccess host) {

  /** The Redis Sentinel version to report; clients select features by it. */
  static final String COMPATIBLE_VERSION = "7.2.0";

  private static final List<String> SECTIONS =
      List.of("server", "clients", "stats", "cpu", "sentinel");
  private static final Set<String> ALL = Set.of("all", "default", "everything");
  private static final long MILLIS_PER_SECOND = 1_000;
  private static final long SECONDS_PER_DAY = 86_400;
  private static final double NANOS_PER_SECOND = 1e9;

  void handle(CommandCall call) {
    Args request = call.args();
    ReplyBuffer reply = call.reply();
    Set<String> wanted = new TreeSet<>();
    for (int i = 1; i < request.count(); i++) {
      wanted.add(request.text(i).toLowerCase(Locale.ROOT));
    }
    boolean all = wanted.isEmpty() || wanted.stream().anyMatch(ALL::contains);
    List<String> parts = new ArrayList<>();
    for (String section : SECTIONS) {
      if (all || wanted.contains(section)) {
        parts.add(section(section, call));
      }
    }
    // A bulk string in RESP3 too: unlike a data node, Redis Sentinel never sends it verbatim.
    reply.bulk(String.join("\r\n", parts));
  }

  private String section(String name, CommandCall call) {
    CommandServer server = call.server();
    return switch (name) {
      case "server" -> server();
      case "clients" -> clients(server);
      case "stats" -> stats(server.stats());
      case "cpu" -> cpu();
      default -> sentinel(ApplicationView.proxiesFor(call));
    };
  }

  private String server() {
    long uptime = clock.getAsLong() / MILLIS_PER_SECOND;
    Lines lines =
        new Lines("Server")
            .with("redis_version", COMPATIBLE_VERSION)
            .with("sentinelha_version", host.facts().version())
            .with("sentinelha_votes", view.get().canVote() ? 1 : 0);
    if (view.get().tiltSince() >= 0 && !view.get().savingFails()) {
      lines.with("sentinelha_votes_in_tilt", 1);
    }
    // Without it, peers count this one as a Redis Sentinel.
    if (view.get().electorate().isPresent()) {
      lines.with("sentinelha_list", 1);
    }
    String zone = view.get().identity().zone();
    if (!zone.isEmpty()) { // Peers read it here, because a hello message has no field for it.
      lines.with("availability_zone", zone);
    }
    int n = 0;
    for (PrimaryView master : view.get().primaries().values()) {
      if (master.rememberedView().isPresent()) {
        lines.with("sentinelha_view" + n++, master.rememberedView().get() + " " + master.name());
      }
    }
    return lines
        .with("redis_mode", "sentinel")
        .with("os", property("os.name") + " " + property("os.version") + " " + machine())
        .with("arch_bits", 64)
        .with("java_version", property("java.version"))
        .with("process_id", ProcessHandle.current().pid())
        .with("process_supervised", "no")
        .with("run_id", host.facts().runId())
        .with("tcp_port", host.facts().port())
        .with("server_time_usec", System.currentTimeMillis() * MILLIS_PER_SECOND)
        .with("uptime_in_seconds", uptime)
        .with("uptime_in_days", uptime / SECONDS_PER_DAY)
        .with("config_file", host.facts().configFile())
        .text();
  }

  /** The architecture as uname reports it. */
  private static String machine() {
    String name = property("os.arch");
    return name.equals("amd64") ? "x86_64" : name;
  }

  private static String property(String name) {
    return System.getProperty(name, "");
  }

  private String clients(CommandServer server) {
    return new Lines("Clients")
        .with("connected_clients", server.clients().count())
        .with("maxclients", host.maxClients())
        .with("blocked_clients", 0)
        .text();
  }

  private static String stats(CommandServerStats stats) {
    return new Lines("Stats")
        .with("total_connections_received", stats.connections)
        .with("total_commands_processed", stats.commands)
        .with("total_net_input_bytes", stats.bytesIn)
        .with("total_net_output_bytes", stats.bytesOut)
        .with("rejected_connections", stats.rejectedConnections)
        .with("total_error_replies", stats.errors)
        .text();
  }

  private static String cpu() {
    long nanos =
        ManagementFactory.getOperatingSystemMXBean()
                instanceof com.sun.management.OperatingSystemMXBean os
            ? os.getProcessCpuTime()
            : 0;
    String seconds = String.format(Locale.ROOT, "%.6f", nanos / NANOS_PER_SECOND);
    return new Lines("CPU").with("used_cpu_sys", "0.000000").with("used_cpu_user", seconds).text();
  }

  private String sentinel(ApplicationView.ProxyLookup proxies) {
    SupervisorView now = view.get();
    boolean tilt = now.tiltSince() >= 0;
    List<PendingScript> scripts = host.scripts();
    long tiltSeconds = tilt ? (clock.getAsLong() - now.tiltSince()) / MILLIS_PER_SECOND : -1;
    Lines lines =
        new Lines("Sentinel")
            .with("sentinel_masters", now.primaries().size())
            .with("sentinel_tilt", tilt ? 1 : 0)
            .with("sentinel_tilt_since_seconds", tiltSeconds)
            .with("sentinel_total_tilt", now.tilts())
            .with("sentinel_running_scripts", scripts.stream().filter(s -> s.isRunning()).count())
            .with("sentinel_scripts_queue_length", scripts.size())
            .with("sentinel_simulate_failure_flags", now.simulatedFailures());
    int n = 0;
    for (PrimaryView master : now.primaries().values()) {
      lines.with("master" + n++, line(master, proxies.of(master).orElse(master.node().address())));
    }
    return lines.text();
  }

  private static String line(PrimaryView master, Endpoint address) {
    return "name="
        + master.name()
        + ",status="
        + master.status()
        + ",address="
        + address.host() // Without brackets even for IPv6, for compatibility.
        + ":"
        + address.port()
        + ",slaves="
        + master.replicas().size()
        + ",sentinels="
        + (master.peers().size() + 1);
  }

  private static final class Lines {
    private final StringBuilder text = new StringBuilder();

    Lines(String title) {
      text.append("# ").append(title).append("\r\n");
    }

    Lines with(String name, long value) {
      return with(name, Long.toString(value));
    }

    Lines with(String name, String value) {
      text.append(name).append(':').append(value).append("\r\n");
      return this;
    }

    String text() {
      return text.toString();
    }
  }
}
