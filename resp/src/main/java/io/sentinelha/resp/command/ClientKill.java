package io.sentinelha.resp.command;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.ServerClient;
import java.util.List;
import java.util.function.Predicate;

/** Implements CLIENT KILL, in its old form with an address and its new form with filters. */
final class ClientKill {

  private ClientKill() {}

  static void kill(CommandCall call) {
    Args args = call.args();
    if (args.count() == 3) {
      String address = args.text(2);
      List<ServerClient> found =
          find(call, client -> client.transport().remote().equals(address), false);
      if (found.isEmpty()) {
        throw CommandError.of("ERR No such client");
      }
      disconnect(call, found.subList(0, 1));
      call.reply().ok();
      return;
    }
    boolean skipMe = true;
    Predicate<ServerClient> filter = client -> true;
    for (int i = 2; i < args.count(); i += 2) {
      if (i + 1 >= args.count()) {
        throw CommandError.SYNTAX;
      }
      if (args.is(i, "SKIPME")) {
        skipMe = ClientCommands.choice(args, i + 1, "yes", "no");
      } else {
        filter = filter.and(filter(call, i));
      }
    }
    List<ServerClient> found = find(call, filter, skipMe);
    disconnect(call, found);
    call.reply().integer(found.size());
  }

  private static Predicate<ServerClient> filter(CommandCall call, int at) {
    Args args = call.args();
    String text = args.text(at + 1);
    if (args.is(at, "ID")) {
      CommandError invalidId = CommandError.of("ERR client-id should be greater than 0");
      long id = args.number(at + 1, invalidId);
      if (id < 1) {
        throw invalidId;
      }
      return client -> client.id() == id;
    }
    if (args.is(at, "TYPE")) {
      ClientType type = ClientType.named(text);
      return client -> ClientType.of(client) == type;
    }
    if (args.is(at, "ADDR")) {
      return client -> client.transport().remote().equals(text);
    }
    if (args.is(at, "LADDR")) {
      return client -> client.transport().local().equals(text);
    }
    if (args.is(at, "USER")) {
      if (!call.server().access().exists(text)) {
        throw CommandError.of("ERR No such user '" + text + "'");
      }
      return client -> client.user().equals(text);
    }
    throw CommandError.SYNTAX;
  }

  private static List<ServerClient> find(
      CommandCall call, Predicate<ServerClient> filter, boolean skipMe) {
    return call.server().clients().all().stream()
        .filter(client -> !skipMe || client != call.client())
        .filter(filter)
        .toList();
  }

  /** Disconnects the clients. The calling client receives its reply first. */
  private static void disconnect(CommandCall call, List<ServerClient> which) {
    for (ServerClient client : which) {
      if (client == call.client()) {
        client.closeAfterReply();
      } else {
        client.transport().close();
      }
    }
  }
}
