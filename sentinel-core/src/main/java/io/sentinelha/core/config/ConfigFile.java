package io.sentinelha.core.config;

import io.sentinelha.core.config.StateLines.Slot;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.hello.HelloAuth;
import io.sentinelha.resp.file.FileOps;
import io.sentinelha.resp.lines.IoReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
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
 * <p>{@link ConfigSaver} describes what a save writes.
 */
public final class ConfigFile {

  private static final Logger LOG = LoggerFactory.getLogger(ConfigFile.class);

  /** A predecessor may be about to exit. */
  private static final Duration LOCK_WAIT = Duration.ofSeconds(2);

  private final ConfigInputs sources;
  private final ConfigSaver saver;
  private final SentinelConfig config;
  private final Stored atOpen;
  private final HelloAuth helloAuth;
  private final VoteFile votes;
  private final boolean hasRecoveredVotes;
  private Optional<StateLock> lock = Optional.empty();

  /** What {@link #config} was made from: both files, and their state without the vote file. */
  private record Stored(List<String> lines, StateFileContent stateFile, DurableState state) {}

  private ConfigFile(ConfigInputs sources, ConfigReader.Loaded loaded, Supplier<String> newId)
      throws IOException, ConfigException {
    this.sources = sources;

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
    this.saver = new ConfigSaver(sources, loaded, read.state(), config.state());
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
          sources.writtenFile()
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
    saver.startsWithUsers(users);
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
    Set<Slot> slots = saver.outdatedSlots();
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
    return saver.isStateFileOutdated();
  }

  /** The directory of a bind-mounted file belongs to the container, and is lost with it. */
  boolean canUseVoteFile() throws IOException {
    return sources.isReadOnly() || !sources.files().isMountPoint(sources.file());
  }

  /** Changes when the file with the ID and the epochs is edited, replaced or deleted. */
  List<Object> fingerprint() {
    try {
      BasicFileAttributes file =
          Files.readAttributes(sources.writtenFile(), BasicFileAttributes.class);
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
    return saver.save(state, changed);
  }

  /**
   * Reserves disk space so that a failover can still be saved when the disk is full.
   *
   * @param on false to release the space before the process exits
   */
  public void keepRoom(boolean on) {
    saver.keepRoom(on);
  }

  /**
   * Whether a restart would forget which replicas are current, or a lossless group's replica set.
   */
  public boolean isViewUnsaved() {
    return saver.isViewUnsaved();
  }
}
