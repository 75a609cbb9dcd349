package io.sentinelha.server;

import io.sentinelha.resp.config.BoolSetting;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.config.TextSetting;
import io.sentinelha.resp.lines.DataServerDirectives;
import io.sentinelha.server.engine.DataCommandRegistry;

/**
 * Registers redis-server directives that have no effect here (cluster, modules, I/O threads), so
 * that an existing redis.conf works unchanged. Where a user could rely on the effect, only the
 * value that disables the feature is accepted.
 */
record IgnoredDirectives(DataCommandRegistry registry) {

  private static final long MAX = Integer.MAX_VALUE;

  static void register(DataCommandRegistry registry) {
    IgnoredDirectives all = new IgnoredDirectives(registry);
    all.cluster();
    all.memory();
    all.threads();
    all.tls();
    all.process();
  }

  private void add(Setting setting) {
    registry.setting(setting.dormant());
  }

  private void number(String name, long value, long min, long max) {
    add(LongSetting.of(name, value, min, max));
  }

  private void flag(String name, boolean value) {
    add(new BoolSetting(name, value));
  }

  private void text(String name, String value) {
    add(TextSetting.of(name, value));
  }

  /** Registers a directive that accepts only the given value. */
  private void onlyValue(String name, String value, String reason) {
    add(
        TextSetting.phrase(
            name,
            value,
            text -> {
              if (!text.equalsIgnoreCase(value)) {
                throw new IllegalArgumentException(reason);
              }
              return value;
            }));
  }

  private void cluster() {
    onlyValue(
        "cluster-enabled",
        "no",
        "cluster mode is not supported: set it to no, or use redis-server");
    flag("cluster-allow-pubsubshard-when-down", true);
    flag("cluster-allow-reads-when-down", false);
    flag("cluster-allow-replica-migration", true);
    number("cluster-announce-bus-port", 0, 0, 65_535);
    text("cluster-announce-hostname", "");
    text("cluster-announce-ip", "");
    number("cluster-announce-port", 0, 0, 65_535);
    number("cluster-announce-tls-port", 0, 0, 65_535);
    text("cluster-config-file", "nodes.conf");
    add(LongSetting.memory("cluster-link-sendbuf-limit", 0, 0, Long.MAX_VALUE));
    number("cluster-migration-barrier", 1, 0, MAX);
    number("cluster-node-timeout", 15_000, 0, Long.MAX_VALUE);
    number("cluster-port", 0, 0, 65_535);
    add(
        TextSetting.oneOf(
            "cluster-preferred-endpoint-type", "ip", "ip", "hostname", "unknown-endpoint"));
    add(new BoolSetting("cluster-replica-no-failover", false).alias("cluster-slave-no-failover"));
    add(
        LongSetting.of("cluster-replica-validity-factor", 10, 0, MAX)
            .alias("cluster-slave-validity-factor"));
    flag("cluster-require-full-coverage", true);
  }

  private void memory() {
    flag("activedefrag", false);
    number("active-defrag-cycle-max", 25, 1, 99);
    number("active-defrag-cycle-min", 1, 1, 99);
    add(LongSetting.memory("active-defrag-ignore-bytes", 100 << 20, 1, Long.MAX_VALUE));
    number("active-defrag-max-scan-fields", 1_000, 1, Long.MAX_VALUE);
    number("active-defrag-threshold-lower", 10, 0, 1_000);
    number("active-defrag-threshold-upper", 100, 0, 1_000);
    number("active-expire-effort", 1, 1, 10);
    onlyValue(
        "aof-disable-auto-gc",
        "no",
        "this server always deletes replaced AOF files: set it to no, and back up the directory");
    onlyValue(
        "import-mode",
        "no",
        "this server cannot suspend expiry and eviction for an import: set it to no");
    add(LongSetting.of("loading-process-events-interval-bytes", 2 << 20, 1024, MAX).hidden());
    add(TextSetting.oneOf("sanitize-dump-payload", "no", "no", "yes", "clients"));
  }

  private void threads() {
    add(TextSetting.of("aof_rewrite_cpulist", "").alias("aof-rewrite-cpulist"));
    add(TextSetting.of("bgsave_cpulist", "").alias("bgsave-cpulist"));
    add(TextSetting.of("bio_cpulist", "").alias("bio-cpulist"));
    add(TextSetting.of("server_cpulist", "").alias("server-cpulist"));
    number("io-threads", 1, 1, 128);
    flag("io-threads-do-reads", false);
  }

  private void tls() {
    flag("tls-cluster", false);
    flag("tls-prefer-server-ciphers", false); // The JVM always prefers the server's order.
  }

  private void process() {
    flag("crash-log-enabled", true);
    flag("crash-memcheck-enabled", true);
    add(TextSetting.oneOf("enable-module-command", "no", "no", "yes", "local"));
    text("ignore-warnings", "");
    onlyValue("socket-mark-id", "0", DataServerDirectives.NO_SOCKET_MARKS);
    onlyValue(
        "loadmodule", "", "modules are not supported: remove the directive, or use redis-server");
  }
}
