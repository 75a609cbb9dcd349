package io.sentinelha.proxy.config;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.netty.util.internal.PlatformDependent;
import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.resp.config.BoolSetting;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.resp.config.TextSetting;
import io.sentinelha.resp.net.BindAddress;
import io.sentinelha.resp.net.TlsSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** A proxy's directives. Only {@link ConfigReload} changes them after the start. */
public final class ProxyConfig {
  final Settings settings = new Settings();
  public final List<MasterSection> masters = new CopyOnWriteArrayList<>();
  public final List<String> warnings = new ArrayList<>();
  public final TlsSettings tls = TlsSettings.declare(settings);

  /** Loopback by default: a server's protected mode cannot see the clients behind a proxy. */
  final TextSetting bind = settings.add(TextSetting.words("bind", "127.0.0.1", String::strip));

  /** Replaces {@code bind} for the ports without TLS, unless it is empty. */
  final TextSetting plainBind = settings.add(TextSetting.words("plain-bind", "", String::strip));

  /** The host by which applications reach it; empty for its own address. */
  public final TextSetting announceIp =
      settings.add(TextSetting.phrase("announce-ip", "", ProxyConfig::checkedName));

  public final TextSetting zone = settings.add(TextSetting.of("zone", ""));
  public final BoolSetting tlsReplication = settings.add(new BoolSetting("tls-replication", false));
  public final BoolSetting reusePort = settings.add(new BoolSetting("reuse-port", false));
  final TextSetting movingHost =
      settings.add(TextSetting.phrase("moving-host", "", ProxyConfig::checkedHost));
  final LongSetting maxClients = settings.add(LongSetting.of("maxclients", 10_000, 1, 10_000_000));
  public final LongSetting tcpKeepAlive =
      settings.add(LongSetting.time("tcp-keepalive", 300, 0, Integer.MAX_VALUE, SECONDS));
  public final LongSetting idleTimeout =
      settings.add(LongSetting.time("timeout", 0, 0, Integer.MAX_VALUE, SECONDS));
  public final LongSetting ioThreads =
      settings.add(LongSetting.of("io-threads", defaultThreads(), 1, 128));
  public final LongSetting queryBufferLimit =
      settings.add(LongSetting.memory("client-query-buffer-limit", 512 << 20, 1 << 20, 1 << 30));
  public final LongSetting maxMemoryClients =
      settings.add(
          LongSetting.memory(
              "maxmemory-clients",
              PlatformDependent.maxDirectMemory() / 2,
              1 << 20,
              Long.MAX_VALUE));
  public final LongSetting scriptCacheSize =
      settings.add(LongSetting.memory("script-cache-size", 8 << 20, 0, 1 << 30));
  public final LongSetting shutdownTimeout =
      settings.add(LongSetting.time("shutdown-timeout", 10, 0, 3600, SECONDS));
  private final LongSetting metricsPort = settings.add(LongSetting.of("metrics-port", 0, 0, 65535));
  private final TextSetting metricsBind = settings.add(TextSetting.of("metrics-bind", "127.0.0.1"));
  public final TextSetting tokenFile = settings.add(TextSetting.of("metrics-token-file", ""));
  private final TextSetting logFile = settings.add(TextSetting.of("logfile", ""));
  private final TextSetting logFormat =
      settings.add(TextSetting.oneOf("log-format", "legacy", "legacy", "logfmt", "json"));
  private final TextSetting logTimestampFormat =
      settings.add(
          TextSetting.oneOf("log-timestamp-format", "legacy", "legacy", "iso8601", "milliseconds"));
  private final TextSetting logLevel =
      settings.add(
          TextSetting.oneOf("loglevel", "notice", "debug", "verbose", "notice", "warning"));

  ProxyConfig() {}

  /** Reads {@code [FILE] [--directive value ...]}. */
  public static ProxyConfig of(List<String> arguments) throws ProxyConfigException {
    return new ProxyConfigReader(false).read(arguments);
  }

  /** Reads a file for another machine: problems with the files that it names become warnings. */
  public static ProxyConfig readElsewhere(String file) throws ProxyConfigException {
    return new ProxyConfigReader(true).read(List.of(file));
  }

  public List<String> warnings() {
    return warnings.stream().distinct().toList();
  }

  /** One line for each master, without secrets. */
  public List<String> describeMasters() {
    return masters.stream().map(MasterSection::describe).toList();
  }

  List<BindAddress> bindAddresses() {
    return BindAddress.parse(List.of(bind.value().split(" +")));
  }

  /** The addresses of the ports with or without TLS, as in the file. */
  public String bindOf(boolean isTls) {
    return isTls || plainBind.value().isEmpty() ? bind.value() : plainBind.value();
  }

  List<BindAddress> plainBindAddresses() {
    return BindAddress.parse(List.of(bindOf(false).split(" +")));
  }

  public boolean listensWithTls() {
    return masters.stream()
        .anyMatch(m -> m.tlsPort.value() + m.tlsReplicaPort.value() + m.source.tlsPort.value() > 0);
  }

  private static String checkedName(String host) {
    if (!host.matches("[\\w.:-]{0,255}")) {
      throw new IllegalArgumentException("argument must be a host name or an IP address");
    }
    return host;
  }

  /** Libraries split the address at its colon, so they take no IPv6 address. */
  private static String checkedHost(String host) {
    if (!host.matches("[\\w.-]*|[\\w.-]+:\\d+")) {
      throw new IllegalArgumentException(
          "argument must be a host name or an IPv4 address, optionally with :PORT");
    }
    return host.contains(":") ? HostPort.parse(host).toString() : host;
  }

  /** The proxy's TCP ports, beginning with the one for which a port in moving-host stands. */
  List<Long> tcpPorts() {
    return masters.stream()
        .flatMap(master -> master.ports().stream())
        .map(LongSetting::value)
        .filter(port -> port != 0)
        .toList();
  }

  /** Where a stopping proxy sends the clients of one of its ports, as HOST:PORT. */
  public Optional<String> movingAddress(long port) {
    String host = movingHost.value();
    if (host.contains(":")) {
      // The clients of another port would reach the wrong master, role or protocol.
      return Optional.of(host).filter(address -> tcpPorts().indexOf(port) == 0);
    }
    return host.isEmpty() ? Optional.empty() : Optional.of(host + ":" + port);
  }

  private static int defaultThreads() {
    return Math.max(1, Math.min(4, Runtime.getRuntime().availableProcessors() / 2));
  }

  /** The port of the HTTP endpoint; 0 if there is none. */
  public int metricsPort() {
    return (int) metricsPort.value();
  }

  /** Whether another proxy may have the same ports, and so may hold the metrics port for now. */
  public boolean sharesPorts() {
    return reusePort.value();
  }

  public String metricsBind() {
    return metricsBind.value();
  }

  public String logFile() {
    return logFile.value();
  }

  public String logFormat() {
    return logFormat.value();
  }

  public String logTimestampFormat() {
    return logTimestampFormat.value();
  }

  public String logLevel() {
    return logLevel.value();
  }
}
