package io.sentinelha.resp.server;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.spec.CommandFlag;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The ordered chain of {@link CommandGuard}s that runs before every command. Disabled guards cost
 * nothing.
 */
final class GuardChain {

  private static final CommandError NOAUTH = CommandError.of("NOAUTH Authentication required.");
  private static final CommandError NOT_IN_MULTI =
      CommandError.of("ERR Command not allowed inside a transaction");

  /** The commands allowed to a subscribed RESP2 client. */
  private static final Set<String> WHILE_SUBSCRIBED =
      Set.of(
          "ping",
          "subscribe",
          "unsubscribe",
          "psubscribe",
          "punsubscribe",
          "ssubscribe",
          "sunsubscribe",
          "quit",
          "reset");

  private record Placed(
      CommandGuard.GuardStage place, CommandGuard guard, CommandGuard.Switch toggle) {}

  private final CommandServer server;
  private final List<Placed> registered = new ArrayList<>();

  /** The enabled guards. */
  private CommandGuard[] all = {};

  /** The enabled guards that also apply to {@linkplain ServerClient#isPlain plain} clients. */
  private CommandGuard[] forPlainClients = {};

  /** The enabled guards with their stages. */
  private Placed[] staged = {};

  private final CommandGuard.Switch access;

  GuardChain(CommandServer server) {
    this.server = server;
    add(CommandGuard.GuardStage.AUTHENTICATION, this::authenticated).set(true);
    add(CommandGuard.GuardStage.TRANSACTION, GuardChain::inTransaction).set(true);
    add(CommandGuard.GuardStage.SUBSCRIBED, GuardChain::subscribed).set(true);
    access =
        add(
            CommandGuard.GuardStage.ACCESS,
            (client, command, args) -> server.access().check(client, command, args, false));
  }

  CommandGuard.Switch add(CommandGuard.GuardStage place, CommandGuard guard) {
    CommandGuard.Switch toggle = new CommandGuard.Switch(this::rebuild);
    registered.add(new Placed(place, guard, toggle));
    registered.sort(Comparator.comparing(Placed::place));
    return toggle;
  }

  private void rebuild() {
    staged = registered.stream().filter(each -> each.toggle().isOn()).toArray(Placed[]::new);
    all = enabled(each -> true);
    forPlainClients = enabled(each -> !each.place().isAboutClient());
  }

  private CommandGuard[] enabled(Predicate<Placed> which) {
    return Arrays.stream(staged).filter(which).map(Placed::guard).toArray(CommandGuard[]::new);
  }

  /** Enables the ACL guard, which is needed only if some user is restricted. */
  void restricted(boolean yes) {
    access.set(yes);
  }

  /** Returns the first error, or null if the command may run. */
  @Nullable CommandError check(ServerClient client, Command command, Args args) {
    CommandGuard[] asked = client.isPlain() ? forPlainClients : all;
    for (CommandGuard guard : asked) {
      CommandError error = guard.check(client, command, args);
      if (error != null) {
        return error;
      }
    }
    return null;
  }

  /** Runs only the guards of one stage. */
  @Nullable CommandError check(
      CommandGuard.GuardStage place, ServerClient client, Command command, Args args) {
    for (Placed each : staged) {
      CommandError error = each.place() == place ? each.guard().check(client, command, args) : null;
      if (error != null) {
        return error;
      }
    }
    return null;
  }

  private @Nullable CommandError authenticated(ServerClient client, Command command, Args args) {
    return client.isAuthenticated() || command.has(CommandFlag.NO_AUTH) || server.access().isOpen()
        ? null
        : NOAUTH;
  }

  private static @Nullable CommandError inTransaction(
      ServerClient client, Command command, Args args) {
    return client.isInTransaction() && command.has(CommandFlag.NO_MULTI) ? NOT_IN_MULTI : null;
  }

  private static @Nullable CommandError subscribed(
      ServerClient client, Command command, Args args) {
    if (client.protocol() == 3
        || client.subscriptions() == 0
        || WHILE_SUBSCRIBED.contains(command.fullName())) {
      return null;
    }
    return CommandError.of(
        "ERR Can't execute '"
            + command.fullName()
            + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this"
            + " context");
  }
}
