package io.sentinelha.resp.server;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.config.ConfigStore;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.resp.server.loop.ServerClock;
import io.sentinelha.resp.server.loop.TaskScheduler;
import io.sentinelha.resp.server.stats.CommandServerStats;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The base class of both daemons' RESP servers. It holds the clients, command table, settings,
 * access control and Pub/Sub state, and is confined to one thread.
 */
public abstract class CommandServer {

  private static final int HEX_ID = 40;

  private final ServerClock clock;
  private final RandomGenerator random;
  private final TaskScheduler scheduler;
  private final CommandServerStats stats;
  private final String runId;
  private final Settings settings = new Settings();
  private final CommandTable commands = new CommandTable();
  private final PubSub pubSub = new PubSub();

  private final ClientPause pause;
  private final ClientRegistry clients;
  private final GuardChain guards;
  private final long startedMillis;

  // Hooks of the command modules, run in registration order.
  final List<Runnable> startHooks = new ArrayList<>();
  final List<Runnable> cronHooks = new ArrayList<>();
  final List<Runnable> endOfIterationHooks = new ArrayList<>();

  private @Nullable AccessControl access;
  private ConfigStore configFile = ConfigStore.NONE;
  private int port;
  private long now;
  private long nowNanos;
  private long frozenAtNanos;
  private boolean isTimeFrozen;

  /**
   * A server without commands.
   *
   * @param scheduler runs tasks on the thread that calls the server
   */
  @SuppressWarnings("this-escape") // The parts only keep the reference.
  protected CommandServer(
      ServerClock clock,
      RandomGenerator random,
      TaskScheduler scheduler,
      CommandServerStats stats) {
    this.clock = clock;
    this.random = random;
    this.scheduler = scheduler;
    this.stats = stats;
    this.runId = newId();
    this.now = clock.millis();
    this.startedMillis = now;
    this.nowNanos = clock.nanos();
    this.pause = new ClientPause(this);
    this.clients = new ClientRegistry(this);
    this.guards = new GuardChain(this);
  }

  /** The registry through which command modules add commands, settings and hooks. */
  protected final CommandRegistry registry() {
    return new CommandRegistry(this);
  }

  /** Verifies that every command has a handler. Call after all modules have registered. */
  protected final void complete() {
    List<String> missing = commands.withoutHandler();
    if (!missing.isEmpty()) {
      throw new IllegalStateException("commands without a handler: " + missing);
    }
  }

  /**
   * Runs the modules' startup hooks, after the settings have been read.
   *
   * @throws IllegalArgumentException with a message for the operator if the settings are unusable
   */
  public void open() {
    startHooks.forEach(Runnable::run);
  }

  // --- Extension points ---

  /** The server properties that HELLO reports. */
  public abstract ServerIdentity identity();

  public abstract Dispatcher dispatcher();

  /** Creates the server-specific state of a new client. */
  protected ClientSession newSession() {
    return ClientSession.NONE;
  }

  /** Whether EXEC is running. */
  public boolean isInTransaction() {
    return false;
  }

  /**
   * Unblocks a client, for CLIENT UNBLOCK.
   *
   * @param error the error reply, or null to reply as on a timeout
   * @return whether it was blocked
   */
  public boolean unblock(ServerClient client, @Nullable String error) {
    return false;
  }

  /** Whether a blocked client still gets its reply after it has half-closed the connection. */
  public boolean answersHalfClosed() {
    return true;
  }

  /**
   * Counts a rejected connection.
   *
   * @param reason {@code max_clients} or {@code protected_mode}
   */
  public void rejected(String reason) {
    stats.rejectedConnections++;
  }

  // --- Components ---

  public final ServerClock clock() {
    return clock;
  }

  public final RandomGenerator random() {
    return random;
  }

  public final TaskScheduler scheduler() {
    return scheduler;
  }

  /** 40 hex digits, chosen at random on every start. */
  public final String runId() {
    return runId;
  }

  public final Settings settings() {
    return settings;
  }

  public final CommandTable commands() {
    return commands;
  }

  public CommandServerStats stats() {
    return stats;
  }

  public final void resetStats() {
    stats.reset();
    commands.withSubcommands().forEach(command -> command.stats().reset());
  }

  public final PubSub pubSub() {
    return pubSub;
  }

  public final ClientPause pause() {
    return pause;
  }

  public final ClientRegistry clients() {
    return clients;
  }

  final GuardChain guards() {
    return guards;
  }

  public final ConfigStore configFile() {
    return configFile;
  }

  public final void configFile(ConfigStore other) {
    configFile = other;
  }

  public final AccessControl access() {
    return Objects.requireNonNull(access, "no module has registered an ACL");
  }

  public final void access(AccessControl other) {
    access = other;
  }

  /** Enables ACL checks. They are skipped while all users are unrestricted. */
  public final void restricted(boolean yes) {
    guards.restricted(yes);
  }

  /** The TCP port, or 0 if the server does not listen on TCP. */
  public final int port() {
    return port;
  }

  public final void port(int number) {
    port = number;
  }

  public final long startedMillis() {
    return startedMillis;
  }

  /** Generates a run ID or replication ID of 40 hex digits. */
  public final String newId() {
    return randomHex(HEX_ID);
  }

  public final String randomHex(int digits) {
    StringBuilder hex = new StringBuilder(digits);
    for (int i = 0; i < digits; i++) {
      hex.append(Character.forDigit(random.nextInt(16), 16));
    }
    return hex.toString();
  }

  // --- Time ---

  /** The cached Unix time in milliseconds, constant during a command. */
  public final long now() {
    return now;
  }

  /** The cached monotonic time. */
  public final long nanos() {
    return nowNanos;
  }

  /** Refreshes the cached times. */
  public final void updateTime() {
    if (!isTimeFrozen) {
      now = clock.millis();
    }
    nowNanos = clock.nanos();
  }

  /**
   * Freezes wall-clock time while a command runs nested commands, whose durations count as its own.
   */
  public final void freezeTime(boolean on) {
    isTimeFrozen = on;
    if (on) {
      frozenAtNanos = nowNanos;
    } else {
      nowNanos = frozenAtNanos;
    }
  }

  /** Runs the guards of one stage. Returns the first error, or null. */
  public final @Nullable CommandError checkGuards(
      CommandGuard.GuardStage place, ServerClient client, Command command, Args args) {
    return guards().check(place, client, command, args);
  }

  /** Refreshes the cached times after a command and returns its duration in nanoseconds. */
  final long elapsed() {
    long nanos = clock.nanos();
    long took = nanos - nowNanos;
    nowNanos = nanos;
    if (took > 200_000 && !isTimeFrozen && !isInTransaction()) {
      now = clock.millis();
    }
    return took;
  }

  // --- Event loop ---

  /** Called every 100 ms. */
  public void cron() {
    updateTime();
    runCron();
  }

  /** Runs the modules' periodic hooks. */
  protected final void runCron() {
    cronHooks.forEach(Runnable::run);
  }

  /** Called after the commands of an event loop iteration, before their replies are sent. */
  public final void endIteration() {
    for (int i = 0; i < endOfIterationHooks.size(); i++) { // Hot path: avoid an iterator.
      endOfIterationHooks.get(i).run();
    }
  }
}
