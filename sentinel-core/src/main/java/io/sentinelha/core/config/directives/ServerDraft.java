package io.sentinelha.core.config.directives;

import io.sentinelha.core.cluster.PodLabels;
import io.sentinelha.core.config.DefaultUser;
import io.sentinelha.core.config.ServerSettings;
import io.sentinelha.core.config.ServerSettings.ClientClass;
import io.sentinelha.core.config.ServerSettings.LogLevel;
import io.sentinelha.core.config.ServerSettings.OutputLimit;
import io.sentinelha.core.config.ServerSettings.ShutdownFlag;
import io.sentinelha.core.config.ServerSettings.Supervision;
import io.sentinelha.core.config.cluster.ClusterDraft;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Server settings while lines are being applied; starts with the defaults. */
public final class ServerDraft {
  int port = 26379;
  List<String> bind = List.of("*", "-::*");
  Optional<String> sourceAddress = Optional.empty();
  int backlog = 511;
  Optional<String> unixSocket = Optional.empty();
  int unixSocketMode;

  boolean protectedMode;
  long mostClients = 10_000;
  Duration idleTimeout = Duration.ZERO;
  Duration keepalive = Duration.ofMinutes(5);
  final Map<ClientClass, OutputLimit> outputLimits = standardLimits();
  final Map<String, String> renamedCommands = new HashMap<>();
  long aclLogLength = 128;
  boolean allChannels;

  LogLevel logLevel = LogLevel.NOTICE;
  String logFile = "";
  boolean syslog;
  String syslogIdent = "redis";
  String syslogFacility = "local0";

  public final Path directory;
  boolean daemonize;
  String pidFile = "";
  Supervision supervised = Supervision.NO;
  Duration shutdownTimeout = Duration.ofSeconds(10);
  Set<ShutdownFlag> onSigint = Set.of();
  Set<ShutdownFlag> onSigterm = Set.of();

  Optional<PodLabels> podLabels = Optional.empty();

  Optional<Path> metricsTokenFile = Optional.empty();
  boolean metricsTls;
  int metricsPort;
  String metricsBind = "127.0.0.1";

  public Optional<String> requirePass = Optional.empty();
  int tlsPort;
  boolean tlsLinks;
  final Map<String, String> tls = new LinkedHashMap<>();

  public final Map<String, List<String>> users = new LinkedHashMap<>();
  public boolean letsSomebodyIn;
  public Optional<DefaultUser> defaultUser = Optional.empty();
  Optional<String> aclFile = Optional.empty();

  final ClusterDraft cluster = new ClusterDraft();

  ServerDraft(Path directory) {
    this.directory = directory;
  }

  private static Map<ClientClass, OutputLimit> standardLimits() {
    Map<ClientClass, OutputLimit> limits = new EnumMap<>(ClientClass.class);
    limits.put(ClientClass.NORMAL, new OutputLimit(0, 0, Duration.ZERO));
    limits.put(ClientClass.REPLICA, new OutputLimit(256L << 20, 64L << 20, Duration.ofMinutes(1)));
    limits.put(ClientClass.PUBSUB, new OutputLimit(32L << 20, 8L << 20, Duration.ofMinutes(1)));
    return limits;
  }

  public ServerSettings freeze() {
    return new ServerSettings(
        new ServerSettings.Listen(port, bind, sourceAddress, backlog, unixSocket, unixSocketMode),
        new ServerSettings.Clients(
            protectedMode,
            mostClients,
            idleTimeout,
            keepalive,
            outputLimits,
            renamedCommands,
            aclLogLength),
        new ServerSettings.Logging(logLevel, logFile, syslog, syslogIdent, syslogFacility),
        new ServerSettings.Daemon(
            directory, daemonize, pidFile, supervised, shutdownTimeout, onSigint, onSigterm),
        new ServerSettings.Metrics(metricsPort, metricsBind, metricsTokenFile, metricsTls),
        requirePass,
        new ServerSettings.Users(users, aclFile, allChannels),
        new ServerSettings.Tls(tlsPort, tlsLinks, tls),
        cluster.settings(directory),
        podLabels);
  }

  /**
   * The default user: what its {@code user} line says if there is one, which then overrides {@code
   * requirepass} altogether, as in Redis.
   */
  public DefaultUser defaultUser() {
    return defaultUser.orElseGet(
        () -> requirePass.map(DefaultUser::withPassword).orElse(DefaultUser.OPEN));
  }
}
