package io.sentinelha.core.config;

import io.sentinelha.core.cluster.PodLabels;
import io.sentinelha.core.config.ServerSettings.ClientClass;
import io.sentinelha.core.config.ServerSettings.LogFormat;
import io.sentinelha.core.config.ServerSettings.LogLevel;
import io.sentinelha.core.config.ServerSettings.LogTimestampFormat;
import io.sentinelha.core.config.ServerSettings.OutputLimit;
import io.sentinelha.core.config.ServerSettings.ShutdownFlag;
import io.sentinelha.core.config.ServerSettings.Supervision;
import io.sentinelha.core.config.cluster.ClusterDraft;
import io.sentinelha.core.config.cluster.ClusterKeys;
import io.sentinelha.core.config.cluster.ClusterSettingsFactory;
import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.resp.acl.AclValidator;
import io.sentinelha.resp.acl.AclValidator.Login;
import io.sentinelha.resp.lines.InvalidValueException;
import io.sentinelha.resp.net.PeerNames;
import io.sentinelha.resp.net.TlsFiles;
import io.sentinelha.resp.server.CommandTable;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Applies the supervisor's process-wide directives, such as ports, TLS and logging, and builds
 * {@link ServerSettings}. Fields start at the defaults.
 */
final class ServerDraft extends ConfigDraft {

  private static final long MAX_CLIENTS = 4_294_967_295L;
  private static final List<String> FACILITIES =
      List.of(
          "user", "local0", "local1", "local2", "local3", "local4", "local5", "local6", "local7");

  int port = 26379;
  List<String> bind = List.of("*", "-::*");
  Optional<String> sourceAddress = Optional.empty();
  int backlog = 511;
  Optional<String> unixSocket = Optional.empty();
  int unixSocketMode;
  String unixSocketGroup = "";

  boolean protectedMode;
  boolean trustsNetwork;
  long maxClients = 10_000;
  Duration idleTimeout = Duration.ZERO;
  Duration keepalive = Duration.ofMinutes(5);
  final Map<ClientClass, OutputLimit> outputLimits = defaultLimits();
  final Map<String, String> renamedCommands = new HashMap<>();
  long aclLogLength = 128;
  boolean allChannels;

  LogLevel logLevel = LogLevel.NOTICE;
  String logFile = "";
  LogFormat logFormat = LogFormat.LEGACY;
  LogTimestampFormat logTimestampFormat = LogTimestampFormat.LEGACY;
  boolean syslog;
  String syslogIdent = "redis";
  String syslogFacility = "local0";

  final Path directory;
  boolean daemonize;
  String pidFile = "";
  Supervision supervised = Supervision.NO;
  Duration shutdownTimeout = Duration.ofSeconds(10);
  Set<ShutdownFlag> onSigint = Set.of();
  Set<ShutdownFlag> onSigterm = Set.of();

  Optional<PodLabels> podLabels = Optional.empty();

  Optional<Path> metricsTokenFile = Optional.empty();
  Optional<Path> metricsViewTokenFile = Optional.empty();
  boolean metricsTls;
  int metricsPort;
  String metricsBind = "127.0.0.1";

  Optional<String> requirePass = Optional.empty();
  int tlsPort;
  boolean tlsLinks;
  final Map<String, String> tls = new LinkedHashMap<>();

  final Map<String, List<String>> users = new LinkedHashMap<>();
  boolean hasUsableUser;
  Optional<DefaultUser> defaultUser = Optional.empty();
  Optional<String> aclFile = Optional.empty();

  final ClusterDraft cluster = new ClusterDraft();

  ServerDraft(Path directory) {
    this.directory = directory;
  }

  private static Map<ClientClass, OutputLimit> defaultLimits() {
    Map<ClientClass, OutputLimit> limits = new EnumMap<>(ClientClass.class);
    limits.put(ClientClass.NORMAL, new OutputLimit(0, 0, Duration.ZERO));
    limits.put(ClientClass.REPLICA, new OutputLimit(256L << 20, 64L << 20, Duration.ofMinutes(1)));
    limits.put(ClientClass.PUBSUB, new OutputLimit(32L << 20, 8L << 20, Duration.ofMinutes(1)));
    return limits;
  }

  @Override
  void set(Directive directive, DirectiveArguments args) throws InvalidValueException {
    try {
      if (directive.isAboutCluster()) {
        setCluster(directive.name(), args);
      } else if (directive.name().startsWith("tls-")) {
        setTls(directive, args);
      } else {
        setOther(directive, args);
      }
    } catch (InvalidPathException e) {
      throw new InvalidValueException(
          "must be a valid path; check that the process runs with a UTF-8 locale");
    }
  }

  private void setOther(Directive directive, DirectiveArguments args) throws InvalidValueException {
    switch (directive.name()) {
      case "include", "dir" -> {} // Handled while the lines are read.
      case "port" -> port = args.port(0, "");
      case "bind" -> bind = args.texts().stream().filter(text -> !text.isEmpty()).toList();
      case "bind-source-addr" ->
          sourceAddress = nonEmpty(args.text(0).isEmpty() ? "" : args.address(0, ""));
      case "tcp-backlog" -> backlog = args.intAtLeast(0, 0);
      case "unixsocket" -> unixSocket = nonEmpty(args.text(0));
      case "unixsocketperm" -> unixSocketMode = octal(args.text(0));
      case "unixsocketgroup" -> unixSocketGroup = args.line(0, "");
      case "protected-mode" -> {
        protectedMode = args.yesNo(0);
        trustsNetwork = !protectedMode;
      }
      case "requirepass" -> requirePass = nonEmpty(args.value(0));
      case Directive.USER -> addUser(args.text(0), args.from(1).values());
      case "aclfile" -> aclFile = args.readableFile(0, directory);
      case "maxclients" -> maxClients = args.integer(0, "", 1, MAX_CLIENTS);
      case "timeout" -> idleTimeout = Duration.ofSeconds(args.intAtLeast(0, 0));
      case "tcp-keepalive" -> keepalive = Duration.ofSeconds(args.intAtLeast(0, 0));
      case "client-output-buffer-limit" -> setOutputLimits(args);
      case "rename-command" -> renameCommand(args);
      case "acl-pubsub-default" ->
          allChannels =
              args.choice(0, List.of("resetchannels", "allchannels")).equals("allchannels");
      case "acllog-max-len" -> aclLogLength = args.integer(0, "", 0, Long.MAX_VALUE);
      case "loglevel" -> logLevel = args.choice(0, LogLevel.values());
      case "logfile" -> logFile = checkLogFile(args.line(0, ""));
      case "log-format" -> logFormat = args.choice(0, LogFormat.values());
      case "log-timestamp-format" ->
          logTimestampFormat = args.choice(0, LogTimestampFormat.values());
      case "syslog-enabled" -> syslog = args.yesNo(0);
      case "syslog-ident" -> syslogIdent = args.line(0, "");
      case "syslog-facility" -> syslogFacility = args.choice(0, FACILITIES);
      case "daemonize" -> daemonize = args.yesNo(0);
      case "pidfile" -> pidFile = args.line(0, "");
      case "supervised" -> supervised = args.choice(0, Supervision.values());
      case "shutdown-timeout" -> shutdownTimeout = Duration.ofSeconds(args.intAtLeast(0, 0));
      case "shutdown-on-sigint" -> onSigint = shutdownFlags(args);
      case "shutdown-on-sigterm" -> onSigterm = shutdownFlags(args);
      case "metrics-port" -> metricsPort = args.port(0, "");
      case "metrics-bind" -> metricsBind = args.address(0, "");
      case "metrics-token-file" ->
          metricsTokenFile = args.readableFile(0, directory).map(directory::resolve);
      case "metrics-view-token-file" ->
          metricsViewTokenFile = args.readableFile(0, directory).map(directory::resolve);
      case "metrics-tls" -> metricsTls = args.yesNo(0);
      case "kubernetes-label-pods" -> podLabels = podLabels(args);
      default -> throw unhandled(directive);
    }
  }

  private void setTls(Directive directive, DirectiveArguments args) throws InvalidValueException {
    String name = directive.name();
    switch (name) {
      case "tls-port" -> tlsPort = args.port(0, "");
      case "tls-replication" -> tlsLinks = args.yesNo(0);
      case "tls-key-file-pass", "tls-client-key-file-pass" -> tls.put(name, args.value(0));
      case "tls-auth-clients" -> tls.put(name, args.choice(0, List.of("yes", "no", "optional")));
      case "tls-auth-clients-user" -> tls.put(name, args.choice(0, List.of("off", "cn", "uri")));
      case "tls-protocols", "tls-ciphers", "tls-ciphersuites", "tls-groups" ->
          tls.put(name, args.line(0, ""));
      case "tls-expected-peer-name" ->
          tls.put(name, String.join(" ", parse(args.line(0, ""), PeerNames::parse)));
      case "tls-session-caching" -> tls.put(name, args.yesNo(0) ? "yes" : "no");
      case "tls-session-cache-size", "tls-session-cache-timeout" ->
          tls.put(name, Integer.toString(args.intAtLeast(0, 0)));
      default -> {
        String path = args.line(0, "");
        tls.put(name, path.isEmpty() ? "" : directory.resolve(path).toString());
      }
    }
    tls.remove(name, directive.defaultValue());
  }

  private void setCluster(String name, DirectiveArguments args) throws InvalidValueException {
    List<String> values = new ArrayList<>();
    for (int i = 0; i < args.count(); i++) {
      values.add(args.line(i, ""));
    }
    cluster.set(ClusterKeys.named(name), String.join(",", values));
  }

  @Override
  void clear(Directive directive) {
    users.clear(); // user is the only server directive that is saved as several lines.
  }

  private void addUser(String name, List<String> rules) throws InvalidValueException {
    if (rules.equals(users.get(name))) {
      throw InvalidValueException.warning(REPEATED, Problem.HIDDEN);
    }
    if (users.containsKey(name)) {
      throw new InvalidValueException("must be given once for the user '" + name + "'");
    }
    Login login;
    try {
      login = aclReader().read(name, rules);
    } catch (IllegalArgumentException e) {
      throw new InvalidValueException(
          "must have valid ACL rules for the user '" + name + "': " + e.getMessage());
    }
    users.put(name, rules);
    hasUsableUser |= login.isEnabled() && (login.needsNoPassword() || !login.hashes().isEmpty());
    if (name.equals("default")) {
      defaultUser = Optional.of(new DefaultUser(login.needsNoPassword(), login.hashes()));
    }
  }

  static AclValidator aclReader() {
    return new AclValidator(CommandTable.of(ServerDraft.class, "/io/sentinelha/core/commands.txt"));
  }

  private void setOutputLimits(DirectiveArguments args) throws InvalidValueException {
    if (args.count() % 4 != 0) {
      throw new InvalidValueException(
          "takes groups of <class> <hard> <soft> <s>: got " + args.count() + " arguments");
    }
    for (int i = 0; i < args.count(); i += 4) {
      Duration softTime = Duration.ofSeconds(args.integer(i + 3, "seconds", 0, Integer.MAX_VALUE));
      OutputLimit limit = new OutputLimit(args.memory(i + 1), args.memory(i + 2), softTime);
      String name = args.choice(i, List.of("normal", "replica", "pubsub", "slave"));
      outputLimits.put(
          name.equals("slave") ? ClientClass.REPLICA : args.choice(i, ClientClass.values()), limit);
    }
  }

  private void renameCommand(DirectiveArguments args) throws InvalidValueException {
    String old = args.name(0, "old name").toUpperCase(Locale.ROOT);
    String renamed = args.name(1, "new name");
    requireNotRenamed(renamedCommands, old, renamed);
    if (!renamed.isEmpty()
        && renamedCommands.values().stream().anyMatch(renamed::equalsIgnoreCase)) {
      throw new InvalidValueException("must not give two commands the same name", renamed);
    }
    renamedCommands.put(old, renamed);
  }

  /** Fails at startup instead of losing the log later. */
  private String checkLogFile(String name) throws InvalidValueException {
    try {
      Path file = directory.resolve(name);
      if (name.isEmpty()
          || (!Files.isDirectory(file) && Files.isDirectory(file.resolveSibling("")))) {
        return name;
      }
    } catch (InvalidPathException e) {
      // Reported below.
    }
    throw new InvalidValueException(HostDependentErrors.NO_PARENT_DIRECTORY, name);
  }

  private Optional<PodLabels> podLabels(DirectiveArguments args) throws InvalidValueException {
    String selector = args.line(0, "");
    String server = args.count() > 1 ? args.line(1, "") : PodLabels.SERVER;
    Path account = args.count() > 2 ? directory.resolve(args.line(2, "")) : PodLabels.ACCOUNT;
    return nonEmpty(selector).map(pods -> new PodLabels(pods, server, account));
  }

  private static Set<ShutdownFlag> shutdownFlags(DirectiveArguments args)
      throws InvalidValueException {
    Set<ShutdownFlag> flags = EnumSet.noneOf(ShutdownFlag.class);
    boolean isDefault = args.count() == 1 && args.text(0).equalsIgnoreCase("default");
    for (int i = 0; i < args.count() && !isDefault; i++) {
      if (!args.text(i).matches("(?i)failover|safe")) { // Valkey's flags for data nodes.
        flags.add(args.choice(i, ShutdownFlag.values()));
      }
    }
    if (flags.contains(ShutdownFlag.SAVE) && flags.contains(ShutdownFlag.NOSAVE)) {
      throw new InvalidValueException("must not contain both save and nosave", "save nosave");
    }
    return flags;
  }

  private static int octal(String text) throws InvalidValueException {
    if (!text.matches("0*[0-7]{1,3}")) {
      throw new InvalidValueException("must be an octal number in 0..777", text);
    }
    return Integer.parseInt(text, 8);
  }

  private static Optional<String> nonEmpty(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }

  /**
   * The {@code sentinel tls-verify-hostnames} line is not a server directive, so it is passed in.
   */
  ServerSettings build(boolean verifiesHostnames) {
    Map<String, String> allTls = new LinkedHashMap<>(tls);
    if (verifiesHostnames) {
      allTls.put(TlsFiles.VERIFY_HOSTNAMES, "yes");
    }
    return new ServerSettings(
        new ServerSettings.Listen(
            port, bind, sourceAddress, backlog, unixSocket, unixSocketMode, unixSocketGroup),
        new ServerSettings.Clients(
            protectedMode,
            trustsNetwork,
            maxClients,
            idleTimeout,
            keepalive,
            outputLimits,
            renamedCommands,
            aclLogLength),
        new ServerSettings.Logging(
            logLevel, logFile, syslog, syslogIdent, syslogFacility, logFormat, logTimestampFormat),
        new ServerSettings.Daemon(
            directory, daemonize, pidFile, supervised, shutdownTimeout, onSigint, onSigterm),
        new ServerSettings.Metrics(
            metricsPort, metricsBind, metricsTokenFile, metricsTls, metricsViewTokenFile),
        requirePass,
        new ServerSettings.Users(users, aclFile, allChannels),
        new ServerSettings.Tls(tlsPort, tlsLinks, allTls),
        ClusterSettingsFactory.build(cluster, directory),
        podLabels);
  }

  /** As in Redis, a {@code user default} line completely overrides {@code requirepass}. */
  DefaultUser defaultUser() {
    return defaultUser.orElseGet(
        () -> requirePass.map(DefaultUser::withPassword).orElse(DefaultUser.OPEN));
  }
}
