package io.sentinelha.core.config;

import io.sentinelha.core.config.SaveResult.Failed;
import io.sentinelha.core.config.StateLines.Slot;
import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.resp.file.AtomicFile;
import io.sentinelha.resp.file.AtomicFile.Step;
import io.sentinelha.resp.file.AtomicFile.StepFailed;
import io.sentinelha.resp.lines.ConfigLines;
import io.sentinelha.resp.lines.IoReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a supervisor's state to its configuration file and the state file. Not thread-safe.
 *
 * <p>A save re-reads the main file and rewrites it in place, and keeps the {@link OperatorEdits}. A
 * deleted file is recreated. Lines that would fail at the next start are commented out with {@code
 * # ???}.
 *
 * <p>{@code <file>.state.json} exists only while it is needed, and holds:
 *
 * <ul>
 *   <li>run-time values of directives that Redis does not know and the main file does not contain,
 *       so that the main file stays usable by Redis Sentinel;
 *   <li>the state of each master whose {@code monitor} line is in an included file or on the
 *       command line. Copying that line into the main file, as Redis does, would define the master
 *       twice.
 * </ul>
 *
 * <p>Both files are replaced atomically. A symbolic link is kept and its target is replaced.
 */
final class ConfigSaver {

  private static final Logger LOG = LoggerFactory.getLogger(ConfigSaver.class);

  private final ConfigInputs sources;
  private final StateWriter disk;
  private final boolean isStateFileOutdated;
  private final MonitorLines monitorLines = new MonitorLines();

  private List<String> lines;
  private Map<String, List<String>> lastGood;
  private final Map<String, List<List<String>>> server;
  private final Set<String> known;
  private byte[] stateFileContent = new byte[0];
  private boolean leftoversDeleted;
  private volatile boolean isViewUnsaved;

  /** What {@link #lines} set, without the state file. */
  private volatile ConfigSnapshot written;

  /** What the supervisor ran with at the last save. */
  private volatile ConfigSnapshot running;

  private OperatorEdits edits = OperatorEdits.NONE;
  private List<List<String>> initialUsers = List.of();

  /**
   * @param stored the state in both files
   * @param state the same with the vote file
   */
  ConfigSaver(
      ConfigInputs sources, ConfigReader.Loaded loaded, DurableState stored, DurableState state)
      throws IOException {
    this.sources = sources;
    this.disk = new StateWriter(sources.files());
    this.lines = loaded.lines();
    ExpandedConfig expansion = sources.expand(lines);
    this.lastGood = serverLines(lines, expansion.statements());
    ParsedConfig configured = DirectiveInterpreter.interpret(expansion, Set.of());
    this.written = ConfigSnapshot.of(configured);
    this.server = new LinkedHashMap<>(loaded.server());
    this.running = new ConfigSnapshot(state, server);
    this.known = new HashSet<>(loaded.saved().removed());
    state.primaries().forEach(master -> known.add(master.name()));
    this.isStateFileOutdated =
        !loaded.saved().isEmpty()
            && !loaded
                .saved()
                .equals(toStore(StateFileDiff.between(stored, server, configured, known), stored));
  }

  void startsWithUsers(List<List<String>> users) {
    initialUsers = List.copyOf(users);
  }

  /** The settings whose running value the main file lacks. Thread-safe. */
  Set<Slot> outdatedSlots() {
    return written.outdatedBy(running);
  }

  boolean isStateFileOutdated() {
    return isStateFileOutdated;
  }

  SaveResult save(DurableState state, Map<String, List<List<String>>> changed) {
    changed.keySet().forEach(ConfigSaver::requireSettable);
    server.putAll(changed);
    try {
      deleteLeftovers();
      write(StateNormalizer.of(state));
      return new SaveResult.Saved();
    } catch (StepFailed e) {
      return new Failed(e);
    } catch (IOException e) {
      return new Failed(Step.READ, Path.of(sources.name()), IoReason.of(e));
    }
  }

  private void deleteLeftovers() throws IOException {
    if (!leftoversDeleted) {
      new AtomicFile(sources.files(), sources.file()).deleteLeftovers();
      new AtomicFile(sources.files(), sources.stateFile()).deleteLeftovers();
      leftoversDeleted = true;
    }
  }

  void keepRoom(boolean on) {
    try {
      deleteLeftovers();
      Path file = sources.writtenFile();
      int length = Files.exists(file) ? Math.toIntExact(Files.size(file)) : 0;
      disk.reserve(on ? new DiskSpaceReserve(sources.files(), file, length) : null);
    } catch (IOException e) {
      LOG.debug(
          "cannot reserve disk space for saving: {}", e.toString()); // The next save reports it.
    }
  }

  private static void requireSettable(String name) {
    boolean settable =
        name.equals(Directive.USER)
            || Directives.server(name).filter(Directive::isSingleValued).isPresent();
    if (!settable) {
      throw new IllegalArgumentException("not a single-line server directive: " + name);
    }
  }

  private void write(DurableState state) throws StepFailed, IOException {
    Path file = sources.file();
    state.primaries().forEach(master -> known.add(master.name()));
    ConfigSnapshot now = new ConfigSnapshot(state, server);
    if (sources.isReadOnly() && sources.hasFile()) {
      noteEditsOfReadOnlyFile(file, now);
    }
    List<String> current = sources.isReadOnly() ? lines : currentLines(file);
    Set<Integer> broken = Set.of(); // Unchanged lines were validated when read or written.
    ConfigSnapshot inFile = written;
    OperatorEdits kept = edits;
    if (!current.equals(lines)) {
      ExpandedConfig expanded = sources.expand(current);
      ParsedConfig edited = DirectiveInterpreter.interpret(expanded, Set.of());
      broken = brokenLines(expanded, edited);
      inFile = ConfigSnapshot.of(edited);
      kept = kept.withEdit(written, inFile, broken.isEmpty());
    }
    if (!kept.slots().isEmpty()) {
      kept = kept.withChange(withUsers(running), withUsers(now)).effective(inFile, withUsers(now));
    }
    ConfigSnapshot wanted = kept.merge(inFile, now);
    List<String> next = sources.isReadOnly() ? lines : rewrite(current, broken, inFile, wanted);
    ExpandedConfig expansion = sources.expand(next);
    ParsedConfig configured = DirectiveInterpreter.interpret(expansion, Set.of());
    ConfigSnapshot inNext = ConfigSnapshot.of(configured);
    StateFileContent stateFile =
        StateFileDiff.between(wanted.state(), wanted.server(), configured, known);
    ParsedConfig reread =
        stateFile.removed().isEmpty()
            ? configured
            : DirectiveInterpreter.interpret(expansion, Set.copyOf(stateFile.removed()));
    requireReadable(file, reread, stateFile, wanted);

    // Write the state file first: a value must be durable there before it leaves the main file.
    StateFileContent stored = toStore(stateFile, wanted.state());
    writeStateFile(stored);
    if (!sources.isReadOnly()) {
      disk.replace(file, ConfigLines.toBytes(next));
      lines = next;
      lastGood = serverLines(next, expansion.statements());
    }
    if (!edits.slots().containsAll(kept.slots())) {
      LOG.info(
          "{} was edited, which takes effect at the next start: {}",
          sources.name(),
          ConfigSnapshot.describe(kept.slots()));
    }
    written = inNext;
    running = now;
    edits = kept;
    if (stored.isEmpty()) {
      new AtomicFile(sources.files(), sources.stateFile()).delete();
    }
  }

  /** The differences from the configuration, and what the next start needs to judge an edit. */
  private StateFileContent toStore(StateFileContent differences, DurableState state) {
    return monitorLines.recordIn(
        sources.isReadOnly() ? KnownNodes.addTo(differences, state) : differences);
  }

  private void noteEditsOfReadOnlyFile(Path file, ConfigSnapshot now) {
    List<DurableState.Primary> changed = MonitorLines.changedMasters(running, now);
    try {
      List<String> current = changed.isEmpty() ? List.of() : sources.files().readLines(file);
      // An unedited file needs no lookups, and the state file has its lines anyway.
      if (current.equals(lines)) {
        changed.forEach(monitorLines::noteUnedited);
      } else if (!current.isEmpty()) {
        ParsedConfig edited = DirectiveInterpreter.interpret(sources.expand(current), Set.of());
        ConfigSnapshot inFile = ConfigSnapshot.of(edited);
        changed.forEach(master -> monitorLines.noteChange(master, inFile));
      }
    } catch (IOException e) {
      LOG.debug("cannot read {} for edits: {}", file, IoReason.of(e)); // The save does not need it.
    }
  }

  /** The invalid lines, and the options that an invalid {@code monitor} line leaves without use. */
  private static Set<Integer> brokenLines(ExpandedConfig expansion, ParsedConfig parsed) {
    Set<Integer> broken = new HashSet<>(parsed.brokenLines());
    for (ConfigStatement statement : expansion.statements()) {
      StateLines.place(statement)
          .filter(place -> !statement.isExternal() && parsed.isUnusable(place.slot().master()))
          .flatMap(place -> Directives.master(place.slot().directive()))
          .filter(ConfigSnapshot::isOption)
          .ifPresent(option -> broken.add(statement.mainLine()));
    }
    return broken;
  }

  private ConfigSnapshot withUsers(ConfigSnapshot settings) {
    Map<String, List<List<String>>> all = new HashMap<>(settings.server());
    all.putIfAbsent(Directive.USER, initialUsers);
    return new ConfigSnapshot(settings.state(), all);
  }

  private List<String> currentLines(Path file) throws StepFailed {
    try {
      List<String> current = sources.files().readLines(file);
      // An editor or a shell may have truncated the file, and not written it yet.
      return current.isEmpty() ? lines : current;
    } catch (NoSuchFileException e) {
      LOG.atWarn().addKeyValue("file", file).log("configuration file was deleted; recreating it");
      return lines;
    } catch (IOException e) {
      throw new StepFailed(Step.READ, file, e);
    }
  }

  private List<String> rewrite(
      List<String> current, Set<Integer> broken, ConfigSnapshot inFile, ConfigSnapshot wanted) {
    if (!broken.isEmpty()) {
      LOG.warn(
          "{} was edited, and lines {} are invalid: commenting them out and restoring"
              + " the directives that the edit removed. Run 'sentinel check-config' to"
              + " validate edits",
          sources.name(),
          broken.stream().sorted().map(index -> index + 1).toList());
    }
    Set<Slot> unchanged = inFile.sameOptions(wanted.state());
    List<ConfigStatement> statements = sources.expand(current).statements();
    return ConfigRewriter.rewrite(
        new ConfigRewriter.Input(
            current, statements, broken, unchanged, wanted.server(), lastGood, false),
        StateLines.of(wanted.state()));
  }

  /**
   * Fails unless the new files would be read back as exactly the state that is being saved.
   *
   * @param reread the new main file as the next start will read it, without the state file
   */
  private void requireReadable(
      Path file, ParsedConfig reread, StateFileContent stateFile, ConfigSnapshot wanted)
      throws StepFailed {
    List<Problem> problems = new ArrayList<>(reread.problems());
    problems.addAll(StateFileOverlay.apply(stateFile, "state file", reread));
    problems.removeIf(
        HostDependentErrors::isHostDependent); // A deleted script must not prevent a vote.
    Optional<String> fault = problems.stream().map(Problem::toString).findFirst();
    if (fault.isEmpty() && !stateFile.isEmpty()) { // An empty state file means no difference.
      StateFileContent lost = StateFileDiff.between(wanted.state(), wanted.server(), reread, known);
      fault =
          lost.isEmpty()
              ? Optional.empty()
              : Optional.of("these settings would not be read back correctly: " + summary(lost));
    }
    if (fault.isPresent()) {
      throw new StepFailed(Step.CHECK, file, new IOException(fault.get()));
    }
  }

  /** Lists the directives that differ, without their values. */
  private static String summary(StateFileContent lost) {
    List<String> names = new ArrayList<>(lost.server().keySet());
    names.addAll(lost.sentinel().keySet());
    lost.masters().forEach((master, values) -> names.add(master + " " + values.keySet()));
    names.addAll(lost.removed());
    return String.join(", ", names);
  }

  private void writeStateFile(StateFileContent stateFile) throws StepFailed, IOException {
    Path file = sources.stateFile();
    byte[] content = StateFileJson.write(stateFile);
    if (!stateFile.isEmpty()
        && (!Arrays.equals(content, stateFileContent) || !Files.exists(file))) {
      try {
        disk.replace(file, content);
        stateFileContent = content;
      } catch (StepFailed e) {
        // A view is no promise, and refusing to vote would protect nothing: only a supervisor that
        // has restarted lacks the view, and by then it has nothing unsaved.
        if (!lacksOnlyViews(file, stateFile)) {
          throw e;
        }
        warnOfUnsavedView(file, e);
        return;
      }
    }
    isViewUnsaved = false;
  }

  boolean isViewUnsaved() {
    return isViewUnsaved;
  }

  private boolean lacksOnlyViews(Path file, StateFileContent wanted) {
    try {
      return wanted.differsOnlyInViews(
          Files.exists(file)
              ? StateFileJson.read(file.toString(), sources.files().read(file))
              : StateFileContent.EMPTY);
    } catch (ConfigException | IOException e) {
      return false;
    }
  }

  private void warnOfUnsavedView(Path file, StepFailed cause) {
    if (!isViewUnsaved) {
      LOG.warn(
          "{} cannot be written ({}), so after a restart this supervisor depends on its peers to"
              + " remember which replicas have the data. Free disk space, make the directory writable, or use"
              + " --state-dir",
          file,
          IoReason.of(cause.error));
    }
    isViewUnsaved = true;
  }

  private static Map<String, List<String>> serverLines(
      List<String> lines, List<ConfigStatement> statements) {
    Map<String, List<String>> byName = new HashMap<>();
    for (ConfigStatement statement : statements) {
      if (!statement.isExternal() && !statement.name().equals("sentinel")) {
        byName
            .computeIfAbsent(ConfigRewriter.subject(statement), name -> new ArrayList<>())
            .add(lines.get(statement.mainLine()));
      }
    }
    return byName;
  }
}
