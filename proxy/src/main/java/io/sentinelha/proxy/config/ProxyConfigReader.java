package io.sentinelha.proxy.config;

import static io.sentinelha.resp.lines.SettingLine.COMMAND_LINE;

import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.resp.file.FileOps;
import io.sentinelha.resp.lines.CommandLineOption;
import io.sentinelha.resp.lines.ConfigLines;
import io.sentinelha.resp.lines.ConfigLint;
import io.sentinelha.resp.lines.InvalidValueException;
import io.sentinelha.resp.lines.SettingLine;
import io.sentinelha.resp.lines.StatementReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Reads a proxy's file and command line. In the file, {@code master NAME} begins a section, and the
 * lines before the first section are defaults. Command-line options apply to all masters.
 */
final class ProxyConfigReader implements StatementReader.Listener {

  private record Use(Setting setting, Path file) {}

  private static final int MAX_ARGUMENT_BYTES = 1 << 20;

  private final ProxyConfig config = new ProxyConfig();
  private final StatementReader statements =
      new StatementReader(ConfigLines::read, MAX_ARGUMENT_BYTES, this);
  private final Map<Use, String> places = new HashMap<>();
  private final MasterSection defaults = new MasterSection("");
  private final List<SettingLine> defaultLines = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();
  private final List<String> names = new ArrayList<>(List.of("master", "include"));

  /** The list for problems that another machine may not have: errors, or else warnings. */
  private final List<String> hostProblems;

  ProxyConfigReader(boolean elsewhere) {
    hostProblems = elsewhere ? config.warnings : problems;
    names.addAll(config.settings.names());
    names.addAll(defaults.settings.names());
  }

  ProxyConfig read(List<String> arguments) throws ProxyConfigException {
    boolean hasFile = !arguments.isEmpty() && !arguments.get(0).startsWith("--");
    if (hasFile) {
      statements.read(Path.of(arguments.get(0)), arguments.get(0), ConfigLines::read);
    }
    readOptions(arguments.subList(hasFile ? 1 : 0, arguments.size()));
    // After an invalid line or a missing include, these checks would report only the consequences.
    if (problems.isEmpty() && hostProblems.isEmpty()) {
      String source = hasFile ? arguments.get(0) + ": " : "";
      checkMasters(source);
      checkMovingHost(source);
      attempt(config::bindAddresses, source + "bind: ", problems);
      if (!config.plainBind.value().isEmpty()) {
        attempt(config::plainBindAddresses, source + "plain-bind: ", problems);
      }
      checkFiles(source);
    }
    if (!problems.isEmpty()) {
      throw new ProxyConfigException(String.join("\n", problems.stream().distinct().toList()));
    }
    return config;
  }

  @Override
  public void onInvalidLine(String file, int number, String rule) {
    problems.add(SettingLine.place(file, number) + ": " + rule);
  }

  @Override
  public void onStatement(String file, int number, String name, List<String> arguments) {
    SettingLine line = SettingLine.of(file, number, name, arguments);
    Path path = statements.currentFile().orElseThrow();
    config.warnings.addAll(line.lint());
    if (line.name().equals("include")) {
      include(line, path);
    } else if (line.name().equals("master")) {
      addMaster(line);
    } else {
      Settings scope = scopeOf(line.name());
      apply(scope, line);
      Setting setting = scope.find(line.name());
      if (setting != null) {
        warnIfRepeated(setting, line, path);
        if (setting.isSecret() && FileOps.DISK.isReadableByAll(path)) {
          config.warnings.add(file + ": " + ConfigLint.WORLD_READABLE);
        }
      }
      if (scope.equals(defaults.settings)) {
        defaultLines.add(line);
      }
    }
  }

  private Settings scopeOf(String directive) {
    if (defaults.settings.find(directive) == null) {
      return config.settings;
    }
    int sections = config.masters.size();
    return (sections == 0 ? defaults : config.masters.get(sections - 1)).settings;
  }

  /** A proxy has no {@code dir}, so a relative name begins next to the including file. */
  private void include(SettingLine line, Path from) {
    if (line.values().size() != 1) {
      problems.add(line.place() + ": include takes one file name or pattern");
      return;
    }
    Path directory = from.resolveSibling("");
    try {
      statements.include(directory, line.values().get(0));
    } catch (InvalidValueException e) {
      String name = e.value().orElse("");
      boolean isMissing = name.indexOf('\0') < 0 && !Files.isReadable(directory.resolve(name));
      (isMissing ? hostProblems : problems).add(line.place() + ": " + name + " " + e.rule());
    }
  }

  private void warnIfRepeated(Setting setting, SettingLine line, Path file) {
    String before = places.put(new Use(setting, file), line.place());
    if (before != null && !before.equals(line.place())) {
      config.warnings.add(
          before + ": " + line.name() + " " + ConfigLint.overriddenAt(line.place()));
    }
  }

  private void readOptions(List<String> arguments) {
    List<SettingLine> overrides = new ArrayList<>();
    for (CommandLineOption option : CommandLineOption.parse(arguments, Set.of())) {
      if (!option.text().startsWith("--")) {
        problems.add(COMMAND_LINE + ": expected one FILE, then --directive value ...");
        continue;
      }
      String[] parts = option.text().substring(2).split("[= ]", 2);
      List<String> values = new ArrayList<>(List.of(parts).subList(1, parts.length));
      values.addAll(option.values());
      SettingLine line = new SettingLine(COMMAND_LINE, parts[0].toLowerCase(Locale.ROOT), values);
      config.warnings.addAll(line.lint());
      if (line.name().equals("master")) {
        addMaster(line);
      } else if (defaults.settings.find(line.name()) == null) {
        apply(config.settings, line);
      } else {
        overrides.add(line);
      }
    }
    config.masters.forEach(master -> overrides.forEach(line -> apply(master.settings, line)));
  }

  private void addMaster(SettingLine line) {
    if (line.values().size() != 1) {
      problems.add(line.place() + ": master takes one name");
    } else if (config.masters.stream().anyMatch(m -> m.name.equals(line.values().get(0)))) {
      problems.add(line.place() + ": master " + line.values().get(0) + " is defined twice");
    } else {
      MasterSection master = new MasterSection(line.values().get(0));
      defaultLines.forEach(inherited -> apply(master.settings, inherited));
      config.masters.add(master);
    }
  }

  private void apply(Settings settings, SettingLine line) {
    line.applyTo(settings, names).ifPresent(problems::add);
  }

  private void checkMovingHost(String source) {
    List<Long> ports = config.tcpPorts();
    if (config.movingHost.value().contains(":") && ports.size() > 1) {
      config.warnings.add(
          source
              + "the port in moving-host stands for port "
              + ports.get(0)
              + ", so the clients of the other ports get no MOVING. If no port is mapped, name"
              + " only the host");
    }
  }

  private void checkFiles(String source) {
    if (config.listensWithTls()) {
      attempt(config.tls.files()::server, source + "tls-port: ", hostProblems);
    }
    if (config.tlsReplication.value()) {
      attempt(config.tls::clientContext, source + "tls-replication: ", hostProblems);
    }
    if (problems.isEmpty()) {
      config.masters.forEach(
          master -> attempt(master.source::refreshTls, source + "source-tls: ", hostProblems));
    }
    attempt(this::checkLogDirectory, source + "logfile: ", hostProblems);
  }

  private void checkLogDirectory() {
    Path directory = Path.of(config.logFile()).getParent();
    if (directory != null && !Files.isDirectory(directory)) {
      throw new IllegalArgumentException("must be in an existing directory: create " + directory);
    }
  }

  private static void attempt(Runnable check, String subject, List<String> failures) {
    try {
      check.run();
    } catch (IllegalArgumentException e) {
      failures.add(subject + e.getMessage());
    }
  }

  private void checkMasters(String source) {
    if (config.masters.isEmpty()) {
      problems.add(source + "no master is configured: add --master NAME --sentinels HOST:PORT,...");
    }
    Set<String> sockets = new HashSet<>();
    Map<Long, String> owners = new HashMap<>();
    for (MasterSection master : config.masters) {
      String subject = source + "master " + master.name + ": ";
      if (master.supervisors().isEmpty()) {
        problems.add(subject + "sentinels is missing: list the supervisors as HOST:PORT,...");
      }
      List<LongSetting> ports = master.ports();
      String socket = master.unixSocket.value();
      if (!socket.isEmpty() && !sockets.add(socket)) {
        problems.add(subject + "unixsocket " + socket + " belongs to another master");
      }
      if (!socket.isEmpty() && config.reusePort.value()) {
        problems.add(subject + "two processes cannot share a unixsocket: remove it or reuse-port");
      }
      if (socket.isEmpty() && ports.stream().allMatch(port -> port.value() == 0)) {
        problems.add(subject + "all ports are 0: set port, tls-port or unixsocket");
      }
      master
          .source
          .problems(master.waitReplicas.value())
          .forEach(problem -> problems.add(subject + problem));
      for (LongSetting port : master.allPorts()) {
        String other = owners.put(port.value(), port.name() + " of master " + master.name);
        if (other != null && port.value() != 0) {
          problems.add(subject + port.name() + " " + port.value() + " is also the " + other);
        }
      }
    }
  }
}
