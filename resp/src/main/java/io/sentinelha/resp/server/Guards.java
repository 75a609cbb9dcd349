package io.sentinelha.resp.server;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.spec.CommandFlag;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The ordered chain of {@link Guard}s that runs before every command. Disabled guards cost nothing.
 */
final class Guards {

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

  private record Placed(Guard.Place place, Guard guard, Guard.Switch toggle) {}

  private final CommandServer server;
  private final List<Placed> placed = new ArrayList<>();

  /** The enabled guards. */
  private Guard[] all = {};

  /** The enabled guards that also apply to {@linkplain Client#isPlain plain} clients. */
  private Guard[] aboutServer = {};

  private final Guard.Switch access;

  Guards(CommandServer server) {
    this.server = server;
    add(Guard.Place.AUTHENTICATION, this::authenticated).set(true);
    add(Guard.Place.TRANSACTION, Guards::inTransaction).set(true);
    add(Guard.Place.SUBSCRIBED, Guards::subscribed).set(true);
    access =
        add(
            Guard.Place.ACCESS,
            (client, command, args) -> server.access().check(client, command, args, false));
  }

  Guard.Switch add(Guard.Place place, Guard guard) {
    Guard.Switch toggle = new Guard.Switch(this::arrange);
    placed.add(new Placed(place, guard, toggle));
    placed.sort(Comparator.comparing(Placed::place));
    return toggle;
  }

  private void arrange() {
    all = those(each -> true);
    aboutServer = those(each -> !each.place().isAboutClient());
  }

  private Guard[] those(Predicate<Placed> which) {
    return placed.stream()
        .filter(each -> each.toggle().isOn())
        .filter(which)
        .map(Placed::guard)
        .toArray(Guard[]::new);
  }

  /** Enables the ACL guard, which is needed only if some user is restricted. */
  void restricted(boolean yes) {
    access.set(yes);
  }

  /** Returns the first error, or null if the command may run. */
  @Nullable CommandError check(Client client, Command command, Args args) {
    Guard[] asked = client.isPlain() ? aboutServer : all;
    for (Guard guard : asked) {
      CommandError refusal = guard.check(client, command, args);
      if (refusal != null) {
        return refusal;
      }
    }
    return null;
  }

  /** Runs only the guards of one stage. */
  @Nullable CommandError check(Guard.Place place, Client client, Command command, Args args) {
    for (Placed each : placed) {
      CommandError refusal =
          each.place() == place && each.toggle().isOn()
              ? each.guard().check(client, command, args)
              : null;
      if (refusal != null) {
        return refusal;
      }
    }
    return null;
  }

  private @Nullable CommandError authenticated(Client client, Command command, Args args) {
    return client.isAuthenticated() || command.has(CommandFlag.NO_AUTH) || server.access().isOpen()
        ? null
        : NOAUTH;
  }

  private static @Nullable CommandError inTransaction(Client client, Command command, Args args) {
    return client.isInTransaction() && command.has(CommandFlag.NO_MULTI) ? NOT_IN_MULTI : null;
  }

  private static @Nullable CommandError subscribed(Client client, Command command, Args args) {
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
