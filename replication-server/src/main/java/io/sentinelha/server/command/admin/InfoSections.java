package io.sentinelha.server.command.admin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.resp.config.TextSetting;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.keyspace.Database;
import io.sentinelha.server.observe.DataStats;
import io.sentinelha.server.observe.HostUsage;
import io.sentinelha.server.observe.HostUsage.CpuTime;
import io.sentinelha.server.observe.InfoFieldProvider;
import io.sentinelha.server.observe.InfoText;
import io.sentinelha.server.store.Items;
import java.util.SplittableRandom;

/** Registers the sections of INFO, and writes Server, CPU, Errorstats and Keyspace. */
final class InfoSections {
  /** Keys sampled for {@code avg_ttl}. */
  private static final int SAMPLES = 32;

  void register(DataCommandRegistry registry) {
    DataEngine engine = registry.engine();
    TextSetting zone =
        registry.setting(TextSetting.phrase("availability-zone", "", InfoSections::checkZone));
    registry
        .info("Server", server(engine, zone))
        .info("Clients", new InfoClients(engine))
        .info("Memory", line -> InfoMemory.write(engine, line))
        .info("Stats", line -> InfoStats.write(engine.stats(), engine.diagnostics().rates(), line))
        .info("CPU", line -> cpu(engine.diagnostics().hostUsage(), line))
        .info("Commandstats", InfoCommandStats.counts(engine.commands()))
        .info("Latencystats", InfoCommandStats.latencies(registry))
        .info("Stats", engine.invalidations()::info)
        .info("Errorstats", line -> errorStats(engine.stats(), line))
        .info("Cluster", line -> line.accept("cluster_enabled", 0))
        .info("Keyspace", line -> keyspace(engine, line));
  }

  /**
   * A line break would add fields to INFO, and supervisors ignore the other names rejected here.
   */
  private static String checkZone(String name) {
    if (name.chars().anyMatch(c -> c <= ' ' || c == ',' || c == 0x7f)) {
      throw new IllegalArgumentException(
          "a zone name must not contain spaces, commas or control characters");
    }
    return name;
  }

  private static InfoFieldProvider server(DataEngine engine, TextSetting zone) {
    String executable = ProcessHandle.current().info().command().orElse("");
    long pid = ProcessHandle.current().pid();
    String os =
        String.join(
            " ",
            System.getProperty("os.name"),
            System.getProperty("os.version"),
            System.getProperty("os.arch"));
    String javaVersion = Runtime.version().toString();
    return line -> {
      long uptime = (engine.now() - engine.startedMillis()) / 1000;
      line.accept("redis_version", DataEngine.REDIS_VERSION);
      line.constants(
          """
          redis_git_sha1:00000000
          redis_git_dirty:0
          redis_build_id:0
          redis_mode:standalone
          """);
      line.accept("os", os);
      line.constants(
          """
          arch_bits:64
          monotonic_clock:System.nanoTime
          multiplexing_api:epoll
          atomicvar_api:java
          gcc_version:0.0.0
          """);
      line.accept("process_id", pid);
      line.accept("process_supervised", "no");
      line.accept("run_id", engine.runId());
      line.accept("tcp_port", engine.port());
      line.accept("server_time_usec", engine.clock().micros());
      line.accept("uptime_in_seconds", uptime);
      line.accept("uptime_in_days", uptime / 86_400);
      line.accept("hz", 10);
      line.accept("configured_hz", 10);
      line.accept("lru_clock", (engine.now() / 1000) & 0xffffff);
      line.accept("executable", executable);
      line.accept("config_file", engine.configFile().path());
      line.accept("io_threads_active", 0);
      if (!zone.value().isEmpty()) {
        line.accept("availability_zone", zone.value());
      }
      if (engine.shutdown().isPending()) {
        line.accept("shutdown_in_milliseconds", engine.shutdown().millisLeft());
      }
      line.accept("java_version", javaVersion);
    };
  }

  /** Formats bytes as in {@code used_memory_human}: {@code 1.50M}. */
  static String human(long bytes) {
    String units = "BKMGTP";
    double value = bytes;
    int unit = 0;
    while (value >= 1024 && unit < units.length() - 1) {
      value /= 1024;
      unit++;
    }
    return unit == 0 ? bytes + "B" : InfoNumbers.twoDecimals(value) + units.charAt(unit);
  }

  private static void cpu(HostUsage host, InfoText line) {
    CpuTime all = host.process();
    CpuTime thread = host.thread();
    seconds(line, "used_cpu_sys", all.system());
    seconds(line, "used_cpu_user", all.user());
    seconds(line, "used_cpu_sys_children", 0);
    seconds(line, "used_cpu_user_children", 0);
    seconds(line, "used_cpu_sys_main_thread", thread.system());
    seconds(line, "used_cpu_user_main_thread", thread.user());
  }

  private static void seconds(InfoText line, String field, long micros) {
    line.accept(field, micros, InfoNumbers::seconds);
  }

  private static void errorStats(DataStats stats, InfoText line) {
    for (var each : stats.errorKinds().entrySet()) {
      String kind = new String(each.getKey().getBytes(UTF_8), ISO_8859_1);
      line.accept("errorstat_" + kind, "count=" + each.getValue());
    }
  }

  private static void keyspace(DataEngine engine, InfoText line) {
    for (Database db : engine.databases()) {
      long keys = db.keys().size();
      if (keys > 0) {
        String ttl = ",avg_ttl=" + averageMillis(engine, db);
        if (db.keys().expiringHashes() > 0) {
          ttl += ",subexpiry=" + db.keys().expiringHashes();
        }
        line.accept("db" + db.index(), "keys=" + keys + ",expires=" + db.keys().expiring() + ttl);
      }
    }
  }

  /** The average TTL of a random sample of keys. */
  private static long averageMillis(DataEngine engine, Database db) {
    // The engine's secure generator would take most of the time of an INFO.
    SplittableRandom random = new SplittableRandom(engine.now());
    long sum = 0;
    int count = 0;
    for (int i = 0; i < SAMPLES && db.keys().expiring() > 0; i++) {
      Object item = db.keys().randomExpiring(random);
      if (item != null && !engine.keys().isExpired(item)) {
        sum += Items.expireAt(item) - engine.now();
        count++;
      }
    }
    return count == 0 ? 0 : sum / count;
  }
}
