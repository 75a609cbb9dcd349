package io.sentinelha.resp.command;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.CommandRegistry;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.ServerIdentity;

/** Implements PING, AUTH, HELLO, QUIT, ECHO and the connection part of RESET. */
public final class ConnectionCommands {

  private static final CommandError NO_PROTOCOL =
      CommandError.of("NOPROTO unsupported protocol version");
  private static final CommandError NO_PASSWORD =
      CommandError.of(
          "ERR AUTH <password> called without any password configured for the default user. Are"
              + " you sure your configuration is correct?");

  private ConnectionCommands() {}

  /**
   * Registers handlers for these commands and CLIENT, as far as the server's table declares them.
   */
  public static void register(CommandRegistry registry) {
    registry
        .offer("ping", ConnectionCommands::ping)
        .on("auth", ConnectionCommands::auth)
        .on("hello", ConnectionCommands::hello)
        .offer("quit", ConnectionCommands::quit)
        .offer("echo", call -> call.reply().bulk(call.args().slice(1)));
    ClientCommands.register(registry);
  }

  private static void ping(CommandCall call) {
    Args args = call.args();
    if (args.count() > 2) {
      throw call.command().wrongArity();
    }
    ServerClient client = call.client();
    if (client.protocol() == 2 && client.subscriptions() > 0) {
      call.reply().array(2).bulk("pong").bulk(args.count() == 2 ? args.bytes(1) : new byte[0]);
    } else if (args.count() == 2) {
      call.reply().bulk(args.slice(1));
    } else {
      call.reply().simple("PONG");
    }
  }

  private static void auth(CommandCall call) {
    Args args = call.args();
    if (args.count() > 3) {
      throw CommandError.SYNTAX;
    }
    if (args.count() == 2 && !call.server().access().needsPassword()) {
      throw NO_PASSWORD;
    }
    String user = args.count() == 3 ? args.text(1) : "default";
    logIn(call, user, args.bytes(args.count() - 1));
    call.reply().ok();
  }

  private static void logIn(CommandCall call, String user, byte[] password) {
    CommandError error = call.server().access().authenticate(call, user, password);
    if (error != null) {
      throw error;
    }
  }

  private static void hello(CommandCall call) {
    Args args = call.args();
    ServerClient client = call.client();
    int version = client.protocol();
    if (args.count() > 1) {
      long wanted =
          args.number(1, CommandError.of("ERR Protocol version is not an integer or out of range"));
      if (wanted < 2 || wanted > 3) {
        throw NO_PROTOCOL;
      }
      version = (int) wanted;
    }
    int user = 0;
    int name = 0;
    for (int i = 2; i < args.count(); i++) {
      int left = args.count() - i - 1;
      if (args.is(i, "AUTH") && left >= 2) {
        user = i + 1;
        i += 2;
      } else if (args.is(i, "SETNAME") && left >= 1) {
        name = ++i;
      } else {
        throw CommandError.latin(
            "ERR Syntax error in HELLO option '" + args.forErrorMessage(i) + "'");
      }
    }
    requireAuthentication(call, user);
    if (name > 0) {
      client.name(ClientCommands.checkedName(args, name));
    }
    client.protocol(version);
    describe(call);
  }

  private static void requireAuthentication(CommandCall call, int user) {
    if (user > 0) {
      logIn(call, call.args().text(user), call.args().bytes(user + 1));
    }
    if (!call.client().isAuthenticated()) {
      throw CommandError.of(
          "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO"
              + " AUTH <user> <pass> option can be used to authenticate the client and select the"
              + " RESP protocol version at the same time");
    }
  }

  private static void describe(CommandCall call) {
    ServerIdentity identity = call.server().identity();
    call.reply().map(identity.role().isPresent() ? 7 : 6);
    call.reply().bulk("server").bulk("redis");
    call.reply().bulk("version").bulk(identity.version());
    call.reply().bulk("proto").integer(call.client().protocol());
    call.reply().bulk("id").integer(call.client().id());
    call.reply().bulk("mode").bulk(identity.mode());
    identity.role().ifPresent(role -> call.reply().bulk("role").bulk(role));
    call.reply().bulk("modules").array(0);
  }

  private static void quit(CommandCall call) {
    call.reply().ok();
    call.client().closeAfterReply();
  }

  /** Restores the state of a new connection, for RESET. The caller writes the reply. */
  public static void reset(CommandCall call) {
    ServerClient client = call.client();
    CommandServer server = call.server();
    server.pubSub().removeSubscription(client);
    client.noEvict(false);
    client.noTouch(false);
    client.detach(TrackingOptions.class);
    client.name("");
    client.protocol(2);
    client.replyMode(ServerClient.ReplyMode.ON);
    client.authenticate(server.access().isOpen(), "default");
  }
}
