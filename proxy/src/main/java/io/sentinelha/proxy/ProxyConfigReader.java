package io.sentinelha.proxy;

import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.resp.lines.CommandLineOption;
import io.sentinelha.resp.lines.ConfigLines;
import io.sentinelha.resp.lines.ConfigLint;
import io.sentinelha.resp.lines.ConfigTokens;
import io.sentinelha.resp.lines.IncludeReader;
import io.sentinelha.resp.lines.InvalidValueException;
import io.sentinelha.resp.lines.IoReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads a proxy's file and command line. In the file, {@code master NAME} begins a section, and the
 * lines before the first section are defaults. Command-line options apply to all masters.
 */
final class ProxyConfigReader {
  private record Line(String place, String name, List<String> values) {}

  private static final String COMMAND_LINE = "command line";

  private final ProxyConfig config = new ProxyConfig();
  private final IncludeReader includes = new IncludeReader(16 << 20);
  private final MasterSection defaults = new MasterSection("");
  private final List<Line> defaultLines = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();

  /** The list for problems that another machine may not have: errors, or else warnings. */
  private final List<String> hostProblems;

  ProxyConfigReader(boolean elsewhere) {
    hostProblems = elsewhere ? config.warnings : problems;
  }

  ProxyConfig read(List<String> arguments) throws ProxyConfigException {
    boolean hasFile = !arguments.isEmpty() && !arguments.get(0).startsWith("--");
    if (hasFile) {
      include(arguments.get(0), COMMAND_LINE);
    }
    readOptions(arguments.subList(hasFile ? 1 : 0, arguments.size()));
    // After an invalid line or a missing include, these checks would report only the consequences.
    if (problems.isEmpty() && hostProblems.isEmpty()) {
      String source = hasFile ? arguments.get(0) + ": " : "";
      checkMasters(source);
      attempt(config::bindAddresses, source + "bind: ", problems);
      checkFiles(source);
    }
    if (!problems.isEmpty()) {
      throw new ProxyConfigException(String.join("\n", problems.stream().distinct().toList()));
    }
    return config;
  }

  private void include(String name, String place) {
    Path file = includes.current().map(at -> at.resolveSibling(name)).orElse(Path.of(name));
    try {
      includes.include(
          file, name, () -> lines(file), (number, text) -> readLine(file + ":" + number, text));
    } catch (InvalidValueException e) {
      boolean isMissingInclude = !place.equals(COMMAND_LINE) && !Files.isReadable(file);
      (isMissingInclude ? hostProblems : problems).add(place + ": " + name + " " + e.rule());
    }
  }

  private static List<String> lines(Path file) throws InvalidValueException {
    try {
      return ConfigLines.read(file);
    } catch (IOException e) {
      throw new InvalidValueException("cannot be read (" + IoReason.of(e) + ")");
    }
  }

  private void readLine(String place, String text) {
    Optional<List<String>> words = ConfigTokens.split(text).filter(all -> !all.isEmpty());
    if (words.isEmpty()) {
      problems.add(place + ": unbalanced quotes");
      return;
    }
    List<String> all = words.get().stream().map(ConfigTokens::toAnyText).toList();
    Line line = new Line(place, all.get(0).toLowerCase(Locale.ROOT), all.subList(1, all.size()));
    lint(line);
    if (line.name.equals("include") && line.values.size() == 1) {
      include(line.values.get(0), place);
    } else if (line.name.equals("master")) {
      addMaster(line);
    } else if (defaults.settings.find(line.name) == null) {
      apply(config.settings, line);
    } else if (config.masters.isEmpty()) {
      apply(defaults.settings, line);
      defaultLines.add(line);
    } else {
      apply(config.masters.get(config.masters.size() - 1).settings, line);
    }
  }

  private void readOptions(List<String> arguments) {
    List<Line> overrides = new ArrayList<>();
    for (CommandLineOption option : CommandLineOption.parse(arguments, Set.of())) {
      if (!option.text().startsWith("--")) {
        problems.add(COMMAND_LINE + ": expected one FILE, then --directive value ...");
        continue;
      }
      String[] parts = option.text().substring(2).split("[= ]", 2);
      List<String> values = new ArrayList<>(List.of(parts).subList(1, parts.length));
      values.addAll(option.values());
      Line line = new Line(COMMAND_LINE, parts[0].toLowerCase(Locale.ROOT), values);
      lint(line);
      if (line.name.equals("master")) {
        addMaster(line);
      } else if (defaults.settings.find(line.name) == null) {
        apply(config.settings, line);
      } else {
        overrides.add(line);
      }
    }
    config.masters.forEach(master -> overrides.forEach(line -> apply(master.settings, line)));
  }

  private void addMaster(Line line) {
    if (line.values.size() != 1) {
      problems.add(line.place + ": master takes one name");
    } else if (config.masters.stream().anyMatch(m -> m.name.equals(line.values.get(0)))) {
      problems.add(line.place + ": master " + line.values.get(0) + " is defined twice");
    } else {
      MasterSection master = new MasterSection(line.values.get(0));
      defaultLines.forEach(inherited -> apply(master.settings, inherited));
      config.masters.add(master);
    }
  }

  private void lint(Line line) {
    line.values.stream()
        .flatMap(value -> ConfigLint.inValue(value).stream())
        .findFirst()
        .ifPresent(
            warning ->
                config.warnings.add(
                    line.place + ": " + ConfigLint.visiblePart(line.name) + " " + warning));
  }

  private void apply(Settings settings, Line line) {
    try {
      settings.load(line.name, line.values);
    } catch (Settings.RefusedException e) {
      problems.add(
          line.place + ": " + describe(line, settings.find(line.name) != null, e.reason()));
    }
  }

  private static String describe(Line line, boolean isKnown, String reason) {
    String name = ConfigLint.visiblePart(line.name);
    Optional<String> slip =
        isKnown ? ConfigLint.inInvalidLine(line.values) : ConfigLint.inName(line.name);
    if (slip.isPresent()) {
      return name + " " + slip.get();
    }
    // An unknown word without a value may be a password that ended up on a line of its own.
    boolean isShown = isKnown || !line.values.isEmpty() || line.place.equals(COMMAND_LINE);
    return (isShown ? name + ": " : "") + reason;
  }

  private void checkFiles(String source) {
    if (config.listensWithTls()) {
      attempt(config.tls.files()::server, source + "tls-port: ", hostProblems);
    }
    if (config.tlsReplication.value()) {
      attempt(config.tls::clientContext, source + "tls-replication: ", hostProblems);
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
      for (LongSetting port : ports) {
        String other = owners.put(port.value(), port.name() + " of master " + master.name);
        if (other != null && port.value() != 0) {
          problems.add(subject + port.name() + " " + port.value() + " is also the " + other);
        }
      }
    }
  }
}
