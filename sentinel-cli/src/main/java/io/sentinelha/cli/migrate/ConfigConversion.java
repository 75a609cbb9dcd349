package io.sentinelha.cli.migrate;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.core.config.ConfigException;
import io.sentinelha.core.config.ConfigFile;
import io.sentinelha.core.config.ConfigSource;
import io.sentinelha.core.config.ConfigText;
import io.sentinelha.core.config.ConfigText.Line;
import io.sentinelha.core.config.EffectiveConfig;
import io.sentinelha.core.config.RedisSentinelDialect;
import io.sentinelha.core.config.SaveResult;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.runtime.Supervisor;
import io.sentinelha.resp.file.AtomicFile;
import io.sentinelha.resp.file.BoundedFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** One service's configuration, converted for another. Only {@link #install} changes files. */
final class ConfigConversion {

  /** These belong to a service's unit and directories, and not to the group. */
  private static final Set<String> OF_SERVICE =
      Set.of(
          "dir",
          "logfile",
          "pidfile",
          "daemonize",
          "supervised",
          "unixsocket",
          "unixsocketperm",
          "unixsocketgroup");

  private static final String ACL_FILE = "aclfile";

  private final SentinelService target;
  private final ServiceUser user;
  private final Path directory;
  private final List<Line> previous;
  private final RedisSentinelDialect dialect;
  private final Set<String> notes = new LinkedHashSet<>();
  private final Map<Path, Path> copies = new LinkedHashMap<>();
  private final Map<Path, byte[]> aclFiles = new LinkedHashMap<>();
  private final ConfigText text;

  ConfigConversion(EffectiveConfig source, SentinelService target) throws IOException {
    this.target = target;
    this.user = ServiceUser.ownerOf(target.ownedPath());
    this.directory = source.config().server().daemon().directory();
    this.previous = target.isRedis() ? target.read().text().statements() : List.of();
    this.dialect =
        new RedisSentinelDialect(previous.stream().map(Line::name).collect(Collectors.toSet()));
    ConfigText common = source.text().without(OF_SERVICE);
    try {
      this.text =
          (target.isRedis() ? dialect.convert(common) : common)
              .map(line -> Optional.of(withUsablePath(line)))
              .startingWith(serviceLines());
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    if (!dialect.omitted().isEmpty()) {
      notes.add("omitted what Redis Sentinel rejects: " + String.join(", ", dialect.omitted()));
    }
    if (target.isRedis()) {
      source.config().state().primaries().stream()
          .filter(master -> master.settings().enforcedGuard().isOn())
          .forEach(master ->
              notes.add(
                  "the write guard of '"
                      + master.name()
                      + "' stays set, so its master refuses writes while it has no replica."
                      + " To remove it after the last machine, run CONFIG SET min-replicas-to-write 0 and"
                      + " CONFIG REWRITE on each data node"));
    } else {
      notes.add("the log is in the journal: journalctl -u " + target.unit());
      source
          .config()
          .server()
          .listen()
          .unixSocket()
          .ifPresent(socket -> notes.add("the service does not listen on " + socket));
    }
  }

  private List<Line> serviceLines() {
    return target.isRedis()
        ? previous.stream().filter(line -> OF_SERVICE.contains(line.name())).toList()
        : List.of(Line.of("dir", target.ownedPath().toString()), Line.of("supervised", "auto"));
  }

  private Line withUsablePath(Line line) {
    if (line.directive().filter(d -> d.arguments().equals("<path>")).isEmpty()
        || line.last().isEmpty()) {
      return line;
    }
    Path path = directory.resolve(line.last()).normalize();
    try {
      Path usable = line.name().equals(ACL_FILE) ? aclFile(path) : readable(line.name(), path);
      return line.withLast(usable.toString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Always a copy, because ACL SAVE writes it. */
  private Path aclFile(Path path) throws IOException {
    Path copy =
        target.isRedis()
            ? previousPaths(ACL_FILE).stream().findFirst().orElse(beside(path))
            : target.ownedPath().resolve("users.acl");
    String users = new String(BoundedFiles.withinHeap(path, 5), ISO_8859_1);
    aclFiles.put(
        copy, (target.isRedis() ? dialect.convertRules(users) : users).getBytes(ISO_8859_1));
    notes.add("the users of " + path + " are in " + copy);
    return copy;
  }

  private Path readable(String directive, Path path) throws IOException {
    boolean isScript = directive.endsWith("-script");
    if (isScript && !target.isRedis()) {
      notes.add(
          "scripts run as the user sentinel-ha, and can write only below "
              + target.ownedPath()
              + "; allow more with 'systemctl edit sentinel-ha'");
    }
    for (Path before : previousPaths(directive)) {
      if (Files.isRegularFile(before)
          && Files.isRegularFile(path)
          && Files.mismatch(before, path) < 0) {
        return before;
      }
    }
    if (user.canRead(path, isScript)) {
      return path;
    }
    if (Files.isDirectory(path)) {
      throw new CommandFailedException(
          target.unit() + " could not read " + path + " (" + directive + "): allow that first");
    }
    Path copy = copies.computeIfAbsent(path, this::beside);
    notes.add(target.unit() + " cannot read " + path + " and uses a copy; update " + copy);
    return copy;
  }

  private List<Path> previousPaths(String directive) {
    Path base = Path.of("/");
    List<Path> paths = new ArrayList<>();
    for (Line line : previous) {
      if (line.name().equals("dir")) {
        base = base.resolve(line.last());
      } else if (line.name().equals(directive) && !line.last().isEmpty()) {
        paths.add(base.resolve(line.last()));
      }
    }
    return paths;
  }

  /** A name next to the configuration that only a migration uses, so no other file is lost. */
  private Path beside(Path original) {
    String name = String.valueOf(original.getFileName()).replaceFirst("^migrated-", "");
    Path copy = target.file().resolveSibling("migrated-" + name);
    for (int number = 2; copies.containsValue(copy); number++) {
      copy = target.file().resolveSibling("migrated-" + number + "-" + name);
    }
    return copy;
  }

  /** What the operator must know about the result. */
  List<String> notes() {
    return List.copyOf(notes);
  }

  static Path backupOf(Path file) {
    return file.resolveSibling(file.getFileName() + ".before-migrate");
  }

  void install() throws IOException, ConfigException {
    for (Map.Entry<Path, Path> copy : copies.entrySet()) {
      String mode = Files.isExecutable(copy.getKey()) ? "rwxr-x---" : "rw-r-----";
      writeForGroup(copy.getValue(), BoundedFiles.bytes(copy.getKey()), mode);
    }
    for (Map.Entry<Path, byte[]> users : aclFiles.entrySet()) {
      backUp(users.getKey());
      AtomicFile.save(users.getKey(), users.getValue());
      user.own(users.getKey());
    }
    backUp(target.file());
    if (target.isRedis()) {
      // It gets the passwords of included files, too.
      Files.setPosixFilePermissions(target.file(), PosixFilePermissions.fromString("rw-r-----"));
      AtomicFile.save(target.file(), text.toBytes());
    } else {
      installWithStateApart();
    }
  }

  /** Keeps the first backup, so that a repeated run cannot replace it by a converted file. */
  private static void backUp(Path file) throws IOException {
    if (Files.exists(file) && !Files.exists(backupOf(file), LinkOption.NOFOLLOW_LINKS)) {
      AtomicFile.save(backupOf(file), Files.readAllBytes(file));
    }
  }

  private void writeForGroup(Path file, byte[] content, String mode) throws IOException {
    AtomicFile.save(file, content);
    user.share(file.toRealPath());
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
  }

  /** The package never writes its file, so state in it would go stale, and be copied along. */
  private void installWithStateApart() throws IOException, ConfigException {
    Path whole = Files.createTempFile(target.file().resolveSibling(""), "migrate", ".conf");
    DurableState state;
    try {
      Files.write(whole, text.toBytes());
      state = EffectiveConfig.read(ConfigSource.of(whole.toString())).config().state();
    } finally {
      Files.delete(whole);
    }
    deleteState(target);
    writeForGroup(target.file(), text.withoutState().toBytes(), "rw-r-----");
    SaveResult result = ConfigFile.open(target.source(), Supervisor::newId).save(state);
    if (!result.isSaved()) {
      throw new IOException(result.toString());
    }
    user.own(stateFile(target, ".state.json"));
  }

  /** Keeps the failover history. */
  static void deleteState(SentinelService service) throws IOException {
    Files.deleteIfExists(stateFile(service, ".votes"));
    Files.deleteIfExists(stateFile(service, ".state.json"));
  }

  private static Path stateFile(SentinelService service, String suffix) throws IOException {
    return service.ownedPath().resolve(service.file().toRealPath().getFileName() + suffix);
  }
}
