package io.sentinelha.core.config.directives;

import static io.sentinelha.core.config.directives.Directive.server;

import io.sentinelha.core.cluster.PodLabels;
import io.sentinelha.core.config.BadValue;
import io.sentinelha.core.config.ServerSettings.ClientClass;
import io.sentinelha.core.config.ServerSettings.LogLevel;
import io.sentinelha.core.config.ServerSettings.OutputLimit;
import io.sentinelha.core.config.ServerSettings.ShutdownFlag;
import io.sentinelha.core.config.ServerSettings.Supervision;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The server directives that do something, and those that are refused. */
final class ServerDirectives {

  private static final Map<String, Boolean> CHANNELS =
      Arguments.choices(List.of(false, true), all -> all ? "allchannels" : "resetchannels");
  private static final int ANY = Integer.MAX_VALUE;
  private static final int MOST_BIND_ADDRESSES = 16;
  private static final long MOST_CLIENTS = 4_294_967_295L;

  private static final List<ServerDirective> OWN =
      List.of(
          readEarlier("include", "<file or pattern>", "", "reads another file here"),
          readEarlier("dir", "<folder>", "the start folder", "where relative names start"),
          server("port", "<port>", "26379", "TCP port for commands; 0 for none")
              .to((draft, args) -> draft.port = args.port(0, "")),
          server(
                  "bind",
                  "<address> ...",
                  "* -::*",
                  "addresses to listen on; '-' in front: if there")
              .to(
                  0,
                  MOST_BIND_ADDRESSES,
                  (draft, args) ->
                      draft.bind = args.texts().stream().filter(t -> !t.isEmpty()).toList()),
          server("bind-source-addr", "<ip>", "", "source address of outgoing links")
              .to((draft, args) -> draft.sourceAddress = optionalAddress(args)),
          server("tcp-backlog", "<n>", "511", "connections waiting to be accepted")
              .to((draft, args) -> draft.backlog = args.natural(0, 0)),
          server("unixsocket", "<path>", "", "Unix socket for commands")
              .to((draft, args) -> draft.unixSocket = optional(args.text(0))),
          server(
                  "unixsocketperm",
                  "<octal>",
                  "0",
                  "mode of the Unix socket; 0 for the umask's choice")
              .to((draft, args) -> draft.unixSocketMode = octal(args)),
          server(
                  "protected-mode",
                  "<yes|no>",
                  "no",
                  "serve only local clients while no password is set")
              .to((draft, args) -> draft.protectedMode = args.yesNo(0)),
          server("requirepass", "<password>", "", "password of clients, and of links to peers")
              .hidden()
              .to((draft, args) -> draft.requirePass = optional(args.value(0))),
          server(UserDirective.NAME, "<name> <rule> ...", "", "who may log in, and do what")
              .hidden()
              .to(1, ANY, UserDirective::apply),
          server(UserDirective.FILE, "<path>", "", "file with users, instead of user lines")
              .to((draft, args) -> draft.aclFile = args.readableFile(0, draft.directory)),
          server("maxclients", "<n>", "10000", "connections at a time")
              .to((draft, args) -> draft.mostClients = args.integer(0, "", 1, MOST_CLIENTS)),
          server("timeout", "<s>", "0", "disconnect idle clients after this; 0 for never")
              .to((draft, args) -> draft.idleTimeout = seconds(args)),
          server("tcp-keepalive", "<s>", "300", "probe idle connections this often; 0 for never")
              .to((draft, args) -> draft.keepalive = seconds(args)),
          server(
                  "client-output-buffer-limit",
                  "<normal|replica|pubsub> <hard> <soft> <s> ...",
                  "normal 0 0 0 replica 256mb 64mb 60 pubsub 32mb 8mb 60",
                  "when clients that read too slowly are disconnected")
              .to(4, ANY, ServerDirectives::outputLimits),
          server("rename-command", "<old> <new>", "", "calls one of our own commands otherwise")
              .to(2, 2, ServerDirectives::renameCommand),
          server(
                  "acl-pubsub-default",
                  "<resetchannels|allchannels>",
                  "resetchannels",
                  "the channels that a new user begins with")
              .to((draft, args) -> draft.allChannels = args.choice(0, CHANNELS)),
          server("acllog-max-len", "<n>", "128", "refusals that ACL LOG remembers")
              .to((draft, args) -> draft.aclLogLength = args.integer(0, "", 0, Long.MAX_VALUE)),
          server(
                  "loglevel",
                  "<debug|verbose|notice|warning|nothing>",
                  "notice",
                  "least that is logged")
              .to((draft, args) -> draft.logLevel = args.choice(0, names(LogLevel.values()))),
          server("logfile", "<path>", "", "log file; empty for standard output")
              .to(ServerDirectives::logFile),
          server("syslog-enabled", "<yes|no>", "no", "log to syslog too")
              .to((draft, args) -> draft.syslog = args.yesNo(0)),
          server("syslog-ident", "<name>", "redis", "name in syslog")
              .to((draft, args) -> draft.syslogIdent = args.line(0, "")),
          server("syslog-facility", "<user|local0..local7>", "local0", "syslog facility")
              .to((draft, args) -> draft.syslogFacility = args.choice(0, facilities())),
          server("daemonize", "<yes|no>", "no", "run in the background")
              .to((draft, args) -> draft.daemonize = args.yesNo(0)),
          server("pidfile", "<path>", "", "file with the process id")
              .to((draft, args) -> draft.pidFile = args.line(0, "")),
          server(
                  "supervised",
                  "<no|upstart|systemd|auto>",
                  "no",
                  "tell a supervisor of processes when ready")
              .to((draft, args) -> draft.supervised = args.choice(0, names(Supervision.values()))),
          server("shutdown-timeout", "<s>", "10", "no effect: a shutdown takes less than a second")
              .to((draft, args) -> draft.shutdownTimeout = seconds(args)),
          server(
                  "shutdown-on-sigint",
                  "<default|save|nosave|now|force> ...",
                  "default",
                  "no effect: everything is saved already")
              .to(1, ANY, (draft, args) -> draft.onSigint = shutdownFlags(args)),
          server(
                  "shutdown-on-sigterm",
                  "<default|save|nosave|now|force> ...",
                  "default",
                  "no effect: everything is saved already")
              .to(1, ANY, (draft, args) -> draft.onSigterm = shutdownFlags(args)),
          own("metrics-port", "<port>", "0", "HTTP port for metrics, probes and status; 0 for none")
              .to((draft, args) -> draft.metricsPort = args.port(0, "")),
          own("metrics-bind", "<ip>", "127.0.0.1", "address of that port")
              .to((draft, args) -> draft.metricsBind = args.address(0, "")),
          own(
                  "metrics-token-file",
                  "<path>",
                  "",
                  "file with the token for orders by HTTP; empty for no orders")
              .to(ServerDirectives::tokenFile),
          own(
                  "metrics-tls",
                  "<yes|no>",
                  "no",
                  "HTTPS on that port, with the certificates of tls-port")
              .to((draft, args) -> draft.metricsTls = args.yesNo(0)),
          own(
                  "kubernetes-label-pods",
                  "<selector> [<api-host:port> <account-folder>]",
                  "",
                  "label the master's pod among these; empty for none")
              .to(1, 3, ServerDirectives::podLabels));

  static final List<ServerDirective> ALL =
      Stream.of(OWN, TlsDirectives.ALL, ClusterDirectives.ALL).flatMap(List::stream).toList();

  private ServerDirectives() {}

  private static Directive own(String name, String arguments, String standard, String summary) {
    return server(name, arguments, standard, summary).own();
  }

  /** What the {@code Expander} checks and carries out while it reads. */
  private static ServerDirective readEarlier(
      String name, String arguments, String standard, String summary) {
    return server(name, arguments, standard, summary).to(0, ANY, (draft, args) -> {});
  }

  private static Optional<String> optional(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }

  private static Optional<String> optionalAddress(Arguments args) throws BadValue {
    return args.text(0).isEmpty() ? Optional.empty() : Optional.of(args.address(0, ""));
  }

  private static Duration seconds(Arguments args) throws BadValue {
    return Duration.ofSeconds(args.natural(0, 0));
  }

  private static int octal(Arguments args) throws BadValue {
    String text = args.text(0);
    if (!text.matches("0*[0-7]{1,3}")) {
      throw new BadValue("must be an octal number in 0..777", text);
    }
    return Integer.parseInt(text, 8);
  }

  private static void outputLimits(ServerDraft draft, Arguments args) throws BadValue {
    if (args.count() % 4 != 0) {
      throw new BadValue(
          "takes groups of <class> <hard> <soft> <s>: got " + args.count() + " arguments");
    }
    for (int i = 0; i < args.count(); i += 4) {
      Arguments group = args.from(i);
      Duration softTime = Duration.ofSeconds(group.integer(3, "seconds", 0, Integer.MAX_VALUE));
      OutputLimit limit = new OutputLimit(group.memory(1), group.memory(2), softTime);
      draft.outputLimits.put(group.choice(0, clientClasses()), limit);
    }
  }

  private static Map<String, ClientClass> clientClasses() {
    Map<String, ClientClass> classes = new LinkedHashMap<>(names(ClientClass.values()));
    classes.put("slave", ClientClass.REPLICA);
    return classes;
  }

  private static void renameCommand(ServerDraft draft, Arguments args) throws BadValue {
    String old = args.name(0, "old name").toUpperCase(Locale.ROOT);
    String renamed = args.name(1, "new name");
    if (renamed.equals(draft.renamedCommands.get(old))) {
      throw BadValue.harmless(PrimaryDirectives.SAID, old);
    }
    if (draft.renamedCommands.containsKey(old)) {
      throw new BadValue("must rename a command once", old);
    }
    boolean taken = draft.renamedCommands.values().stream().anyMatch(renamed::equalsIgnoreCase);
    if (taken && !renamed.isEmpty()) {
      throw new BadValue("must give two commands two names", renamed);
    }
    draft.renamedCommands.put(old, renamed);
  }

  /** Refused now rather than when the first line is lost. */
  private static void logFile(ServerDraft draft, Arguments args) throws BadValue {
    String name = args.line(0, "");
    if (!name.isEmpty() && !isInAFolder(draft.directory, name)) {
      throw new BadValue(ThisMachine.NOT_IN_A_FOLDER, name);
    }
    draft.logFile = name;
  }

  private static boolean isInAFolder(Path directory, String name) {
    try {
      Path file = directory.resolve(name);
      return !Files.isDirectory(file) && Files.isDirectory(file.resolveSibling(""));
    } catch (InvalidPathException e) {
      return false;
    }
  }

  private static Set<ShutdownFlag> shutdownFlags(Arguments args) throws BadValue {
    Set<ShutdownFlag> flags = EnumSet.noneOf(ShutdownFlag.class);
    boolean standard = args.count() == 1 && args.text(0).equalsIgnoreCase("default");
    for (int i = 0; i < args.count() && !standard; i++) {
      if (!args.text(i).matches("(?i)failover|safe")) { // Valkey's, for its data nodes.
        flags.add(args.choice(i, names(ShutdownFlag.values())));
      }
    }
    if (flags.contains(ShutdownFlag.SAVE) && flags.contains(ShutdownFlag.NOSAVE)) {
      throw new BadValue("must not say both save and nosave", "save nosave");
    }
    return flags;
  }

  private static <E extends Enum<E>> Map<String, E> names(E[] values) {
    return Arguments.choices(List.of(values), value -> value.name().toLowerCase(Locale.ROOT));
  }

  private static Map<String, String> facilities() {
    List<String> names =
        List.of(
            "user", "local0", "local1", "local2", "local3", "local4", "local5", "local6", "local7");
    return Arguments.choices(names, name -> name);
  }

  private static void tokenFile(ServerDraft draft, Arguments args) throws BadValue {
    draft.metricsTokenFile = args.readableFile(0, draft.directory).map(draft.directory::resolve);
  }

  private static void podLabels(ServerDraft draft, Arguments args) throws BadValue {
    String selector = args.line(0, "");
    String server = args.count() > 1 ? args.line(1, "") : PodLabels.SERVER;
    Path account = args.count() > 2 ? draft.directory.resolve(args.line(2, "")) : PodLabels.ACCOUNT;
    draft.podLabels =
        selector.isEmpty()
            ? Optional.empty()
            : Optional.of(new PodLabels(selector, server, account));
  }
}
