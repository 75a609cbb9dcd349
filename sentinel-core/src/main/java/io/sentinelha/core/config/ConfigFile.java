package io.sentinelha.core.config;

import io.sentinelha.core.config.SaveResult.Failed;
import io.sentinelha.core.config.StateLines.Slot;
import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.hello.HelloAuth;
import io.sentinelha.resp.file.AtomicFile;
import io.sentinelha.resp.file.AtomicFile.Step;
import io.sentinelha.resp.file.AtomicFile.StepFailed;
import io.sentinelha.resp.file.FileOps;
import io.sentinelha.resp.lines.ConfigLines;
import io.sentinelha.resp.lines.IoReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads and saves the configuration file of a running supervisor, and the state file next to it.
 * Not thread-safe.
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
public final class ConfigFile {

  private static final Logger LOG = LoggerFactory.getLogger(ConfigFile.class);

  /** A predecessor may be about to exit. */
  private static final Duration LOCK_WAIT = Duration.ofSeconds(2);

  private final ConfigInputs sources;
  private final StateWriter disk;
  private final SentinelConfig config;
  private final Stored atOpen;
  private final HelloAuth helloAuth;
  private final VoteFile votes;
  private final boolean hasRecoveredVotes;
  private final boolean isStateFileOutdated;
  private final MonitorLines monitorLines = new MonitorLines();

  private List<String> lines;
  private Map<String, List<String>> lastGood;
  private final Map<String, List<List<String>>> server;
  private final Set<String> known;
  private byte[] stateFileContent = new byte[0];
  private boolean leftoversDeleted;
  private volatile boolean isViewUnsaved;
  private Optional<StateLock> lock = Optional.empty();

  /** What {@link #lines} set, without the state file. */
  private volatile ConfigSnapshot written;

  /** What the supervisor ran with at the last save. */
  private volatile ConfigSnapshot running;

  private OperatorEdits edits = OperatorEdits.NONE;
  private List<List<String>> initialUsers = List.of();

  /** What {@link #config} was made from: both files, and their state without the vote file. */
  private record Stored(List<String> lines, StateFileContent stateFile, DurableState state) {}

  private ConfigFile(ConfigInputs sources, ConfigReader.Loaded loaded, Supplier<String> newId)
      throws IOException, ConfigException {
    this.sources = sources;
    this.disk = new StateWriter(sources.files());
    this.votes = new VoteFile(sources.files(), sources.auxiliaryFile(VoteFile.SUFFIX));
    SentinelConfig read = SentinelConfig.of(loaded.result(), newId);
    try {
      this.config = read.withState(votes.applyTo(read.state()));
    } catch (IOException e) {
      throw ConfigException.ofFile(votes.toString(), IoReason.unreadable(e));
    }
    this.atOpen = new Stored(loaded.lines(), loaded.saved(), read.state());
    this.helloAuth = loaded.result().state.helloAuth();
    this.hasRecoveredVotes = !config.state().equals(read.state());
    this.lines = loaded.lines();
    ExpandedConfig expansion = sources.expand(lines);
    this.lastGood = serverLines(lines, expansion.statements());
    ParsedConfig configured = DirectiveInterpreter.interpret(expansion, Set.of());
    this.written = ConfigSnapshot.of(configured);
    this.server = new LinkedHashMap<>(loaded.server());
    this.running = new ConfigSnapshot(config.state(), server);
    this.known = new HashSet<>(loaded.saved().removed());
    config.state().primaries().forEach(master -> known.add(master.name()));
    this.isStateFileOutdated =
        !loaded.saved().isEmpty()
            && !loaded
                .saved()
                .equals(
                    toStore(
                        StateFileDiff.between(read.state(), server, configured, known),
                        read.state()));
  }

  /**
   * Loads a configuration that will be saved again.
   *
   * @param newId supplies a 40-character id if the configuration has none
   * @throws ConfigException with all errors in file order, or if the file is not writable
   */
  public static ConfigFile open(ConfigSource source, Supplier<String> newId)
      throws ConfigException {
    return open(source, newId, LockKeepingFileOps.INSTANCE);
  }

  static ConfigFile open(ConfigSource source, Supplier<String> newId, FileOps files)
      throws ConfigException {
    return open(ConfigInputs.open(source, files), newId);
  }

  private static ConfigFile open(ConfigInputs sources, Supplier<String> newId)
      throws ConfigException {
    ConfigReader.Loaded loaded = new ConfigReader(sources).read(false);
    try {
      if (sources.isStateDirectoryImplied()) {
        ImpliedStateDirectory.create(sources.stateFile().resolveSibling(""));
      }
      requireWritable(sources);
      logSymbolicLink(sources);
      return new ConfigFile(sources, loaded, newId);
    } catch (IOException e) {
      throw ConfigException.ofFile(sources.name(), "cannot be accessed (" + IoReason.of(e) + ")");
    }
  }

  private static void requireWritable(ConfigInputs sources) throws ConfigException, IOException {
    Path directory = sources.stateFile().resolveSibling("");
    boolean fixed = sources.isReadOnly();
    if (!sources.files().isWritable(fixed ? directory : sources.file())) {
      throw ConfigException.ofFile(
          fixed ? directory.toString() : sources.name(),
          fixed
              ? "must be a writable directory: the supervisor saves its state there"
              : "must be writable: the supervisor saves its state there (for a read-only file,"
                  + " use --state-dir)");
    }
  }

  private static void logSymbolicLink(ConfigInputs sources) throws IOException {
    if (sources.hasFile() && !sources.file().equals(sources.namedFile())) {
      LOG.atInfo()
          .addKeyValue("link", sources.namedFile())
          .addKeyValue("file", sources.file())
          .log("configuration file is a symbolic link; its target will be written");
    }
  }

  /**
   * Supervisors that share a mounted file may share its {@code dir} and port too. Each then takes
   * the first state directory that is not in use.
   *
   * @return the configuration with that directory's state, locked; otherwise this one
   */
  public ConfigFile inFreeStateDirectory(Supplier<String> newId) throws ConfigException {
    if (!sources.isStateDirectoryImplied()) {
      return this;
    }
    try {
      for (int number = 1; ; number++) {
        ConfigInputs candidate = sources.withImpliedStateDirectory(number);
        ImpliedStateDirectory.create(candidate.stateFile().resolveSibling(""));
        StateLock wanted = new StateLock(candidate.auxiliaryFile(StateLock.SUFFIX), true);
        if (wanted.acquire(number == 1 ? LOCK_WAIT : Duration.ZERO)) {
          return openLocked(candidate, wanted, newId);
        }
      }
    } catch (IOException e) {
      throw ConfigException.ofFile(
          sources.name(),
          "needs a state directory below 'dir', which cannot be created ("
              + IoReason.of(e)
              + "): use --state-dir");
    }
  }

  private static ConfigFile openLocked(ConfigInputs sources, StateLock held, Supplier<String> newId)
      throws ConfigException {
    try {
      ConfigFile file = open(sources, newId);
      file.lock = Optional.of(held);
      return file;
    } catch (ConfigException e) {
      held.release();
      throw e;
    }
  }

  /**
   * Reserves the state for this supervisor until {@link #unlock}.
   *
   * @throws IOException if another supervisor uses it
   */
  public void lock() throws IOException {
    if (lock.isPresent()) {
      return;
    }
    // Each container has its own directory around a mounted file, so only the file is shared.
    boolean isInPlace = !canUseVoteFile();
    Path path = isInPlace ? sources.file() : sources.auxiliaryFile(StateLock.SUFFIX);
    StateLock wanted = new StateLock(path, !isInPlace);
    if (!wanted.acquire(LOCK_WAIT)) {
      throw new IOException(
          writtenFile()
              + " is in use by another supervisor, and two with one ID could never fail over."
              + " Stop that one, or give each its own --state-dir or its own copy of the file,"
              + " without the 'sentinel myid' line");
    }
    lock = Optional.of(wanted);
  }

  /**
   * Reserves the state as {@link #lock} does, and includes what a predecessor has saved since this
   * file was opened. A supervisor that started without that could vote twice in one epoch.
   *
   * @return the file to use from now on, locked
   * @throws IOException if another supervisor uses the state, or it has become invalid
   */
  public ConfigFile lockAndRefresh(Supplier<String> newId) throws IOException {
    lock();
    // Loading looks up host names, which is too slow in a DNS outage to repeat at every start.
    if (isAsStored()) {
      return this;
    }
    StateLock held = lock.orElseThrow();
    lock = Optional.empty();
    try {
      return openLocked(sources, held, newId);
    } catch (ConfigException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private boolean isAsStored() {
    try {
      return new ConfigReader(sources).finds(atOpen.lines(), atOpen.stateFile())
          && votes.applyTo(atOpen.state()).equals(config.state());
    } catch (ConfigException | IOException e) {
      return false; // Loading reports it.
    }
  }

  public void unlock() {
    lock.ifPresent(StateLock::release);
    lock = Optional.empty();
  }

  /** Notes the users at the start as ACL lists them, to tell later which ones a command changed. */
  public void startsWithUsers(List<List<String>> users) {
    initialUsers = List.copyOf(users);
  }

  /** The configuration as it was when the file was opened. */
  public SentinelConfig config() {
    return config;
  }

  /** As it was at the start. */
  public HelloAuth helloAuth() {
    return helloAuth;
  }

  /** The absolute path of the main file, without resolving links; empty if there is no file. */
  public String name() {
    try {
      return sources.hasFile() ? sources.namedFile().toString() : "";
    } catch (IOException e) {
      throw new IllegalStateException("the path was valid when the file was read", e);
    }
  }

  /**
   * Names the settings for which a file that is never written has a retired value, or lacks a
   * credential. A copy of the file would bring the old ones back. Thread-safe.
   */
  public Optional<String> outdatedSettings() {
    if (!sources.isReadOnly() || !sources.hasFile()) {
      return Optional.empty();
    }
    Set<Slot> slots = written.outdatedBy(running);
    if (config.server().cluster().isPresent()) {
      slots.removeIf(slot -> !slot.master().isEmpty()); // A new member gets these from the others.
    }
    return Optional.of(ConfigSnapshot.describe(slots)).filter(names -> !names.isEmpty());
  }

  /** The file with the failover history, which {@link #save} does not write. */
  public OwnFile history() {
    return new OwnFile(sources, ".history.json");
  }

  VoteFile votes() {
    return votes;
  }

  /** Whether {@link #config} has votes that only the vote file held. */
  boolean hasRecoveredVotes() {
    return hasRecoveredVotes;
  }

  /** Whether a save is needed, so that the next start compares its lines with the present ones. */
  public boolean isStateFileOutdated() {
    return isStateFileOutdated;
  }

  /** The directory of a bind-mounted file belongs to the container, and is lost with it. */
  boolean canUseVoteFile() throws IOException {
    return sources.isReadOnly() || !sources.files().isMountPoint(sources.file());
  }

  /** The file that has the ID and the epochs. */
  private Path writtenFile() throws IOException {
    return sources.isReadOnly() ? sources.stateFile() : sources.file();
  }

  /** Changes when the file with the ID and the epochs is edited, replaced or deleted. */
  List<Object> fingerprint() {
    try {
      BasicFileAttributes file = Files.readAttributes(writtenFile(), BasicFileAttributes.class);
      return List.of(file.lastModifiedTime(), file.size(), String.valueOf(file.fileKey()));
    } catch (IOException e) {
      return List.of();
    }
  }

  /** The file with the cluster membership. */
  public OwnFile cluster() {
    return new OwnFile(sources, ".cluster.json");
  }

  /** Saves the state and blocks until it is durable or the save has failed. Never throws. */
  public SaveResult save(DurableState state) {
    return save(state, Map.of());
  }

  /**
   * Saves the state together with server directives that were changed at run time.
   *
   * @param changed the arguments of each line, by directive; later saves include them too
   * @throws IllegalArgumentException if {@code changed} names an unknown or ineffective directive,
   *     or a multi-line directive other than {@code user}
   */
  public SaveResult save(DurableState state, Map<String, List<List<String>>> changed) {
    changed.keySet().forEach(ConfigFile::requireSettable);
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

  /**
   * Reserves disk space so that a failover can still be saved when the disk is full.
   *
   * @param on false to release the space before the process exits
   */
  public void keepRoom(boolean on) {
    try {
      deleteLeftovers();
      Path file = writtenFile();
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

  /**
   * Whether a restart would forget which replicas are current, or a lossless group's replica set.
   */
  public boolean isViewUnsaved() {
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
