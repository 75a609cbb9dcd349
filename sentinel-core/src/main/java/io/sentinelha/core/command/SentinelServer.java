package io.sentinelha.core.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.acl.Acl;
import io.sentinelha.resp.command.AclCommands;
import io.sentinelha.resp.command.ClientLibrary;
import io.sentinelha.resp.command.ClientTracking;
import io.sentinelha.resp.command.CommandCommands;
import io.sentinelha.resp.command.ConnectionCommands;
import io.sentinelha.resp.command.PubSubCommands;
import io.sentinelha.resp.command.RenameSetting;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.CommandRegistry;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.Dispatcher;
import io.sentinelha.resp.server.PubSub;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.ServerIdentity;
import io.sentinelha.resp.server.loop.ServerClock;
import io.sentinelha.resp.server.loop.TaskScheduler;
import io.sentinelha.resp.server.stats.CommandServerStats;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The supervisor's command server: command table, ACL and pub/sub, without the network layer. */
public final class SentinelServer extends CommandServer {

  /** The table of all commands, as a resource. */
  public static final String TABLE = "/io/sentinelha/core/commands.txt";

  private static final ServerIdentity IDENTITY =
      new ServerIdentity(SentinelInfo.COMPATIBLE_VERSION, "sentinel", Optional.empty());

  private static final CommandError STUCK =
      CommandError.of("STUCK The supervisor's engine has stopped running: restart the supervisor");

  /** In a row. They run on the server's thread, so a pause of the whole process counts once. */
  private static final int MAX_FAILED_CHECKS = 5;

  private final Dispatcher dispatcher =
      new Dispatcher(this) {
        @Override
        protected void handle(CommandCall call) {
          if (isStuckAt(call.command())) {
            throw STUCK;
          }
          outsiders.ifPresent(guard -> guard.check(call));
          CommandLog.note(call);
          super.handle(call);
        }

        @Override
        protected void afterCommand(CommandCall call, Args args) {
          ClientTracking.ended(call.client(), call.command());
        }

        @Override
        protected CommandError onRejected(
            ServerClient client, @Nullable Command command, CommandError refusal) {
          ClientTracking.ended(client, command);
          return isStuckAt(command) ? STUCK : refusal; // A health check has no login.
        }
      };
  private final Consumer<String> onRejected;
  private final Supplier<SupervisorView> view;
  private final Acl acl;
  private Optional<OutsiderGuard> outsiders = Optional.empty();
  private long failedChecks;

  /**
   * Creates an unconfigured server; {@link #open} must follow.
   *
   * @param scheduler runs tasks on the server's thread
   * @param more registers the settings of the network layer
   * @param onRejected receives the reason for each rejected connection
   */
  public SentinelServer(
      RandomGenerator random,
      TaskScheduler scheduler,
      SentinelCommands commands,
      Consumer<CommandRegistry> more,
      Consumer<String> onRejected) {
    super(ServerClock.SYSTEM, random, scheduler, new CommandServerStats());
    this.onRejected = onRejected;
    this.view = commands.view();
    CommandRegistry registry = registry();
    registry.table(SentinelServer.class, TABLE);
    ClientTracking.register(registry, client -> {}); // There are no keys to track.
    ConnectionCommands.register(registry);
    CommandCommands.register(registry);
    PubSubCommands.register(registry);
    acl = AclCommands.register(registry);
    commands.register(registry);
    registry.setting(new RenameSetting(commands()).fixed());
    more.accept(registry);
    complete();
  }

  @Override
  public ServerIdentity identity() {
    return IDENTITY;
  }

  @Override
  public Dispatcher dispatcher() {
    return dispatcher;
  }

  @Override
  public void rejected(String reason) {
    super.rejected(reason);
    onRejected.accept(reason);
  }

  /** Call it every second, on the server's thread. While the engine is stuck, PING fails. */
  public void engineChecked(boolean isAlive) {
    failedChecks = isAlive ? 0 : failedChecks + 1;
  }

  private boolean isStuckAt(@Nullable Command command) {
    return failedChecks >= MAX_FAILED_CHECKS && command != null && command.name().equals("ping");
  }

  /** Turns the {@link OutsiderGuard} on. */
  public void distrustNetwork() {
    outsiders = Optional.of(new OutsiderGuard(view, acl));
  }

  public Acl acl() {
    return acl;
  }

  /** Publishes an event to subscribers. Thread-safe. */
  public void publish(String channel, String message) {
    ApplicationView.Message event = new ApplicationView.Message(channel, message);
    Optional<ApplicationView.Message> translated = ApplicationView.translate(view.get(), event);
    scheduler()
        .after(
            0,
            () -> {
              if (translated.equals(Optional.of(event))) {
                deliver(event, _ -> true);
              } else {
                deliver(event, client -> !ApplicationView.includes(this, client));
                translated.ifPresent(
                    other -> deliver(other, client -> ApplicationView.includes(this, client)));
              }
            });
  }

  private void deliver(ApplicationView.Message event, Predicate<ServerClient> isFor) {
    pubSub().publish(Bytes.utf8(event.channel()), event.text().getBytes(UTF_8), isFor);
  }

  /**
   * Whether a Lettuce client watches for topology changes. Recent versions subscribe to a channel
   * that no event has; earlier ones subscribe to all. Server thread only.
   */
  public boolean hasLettuceSubscriber() {
    return pubSub().subscribers(PubSub.Kind.CHANNEL, Bytes.utf8("fix-slave-config")) > 0
        || clients().all().stream()
            .anyMatch(client ->
                client.subscribedPatterns().contains(Bytes.utf8("*")) && isLettuce(client));
  }

  static boolean isLettuce(ServerClient client) {
    return ClientLibrary.of(client).name().startsWith("Lettuce");
  }
}
