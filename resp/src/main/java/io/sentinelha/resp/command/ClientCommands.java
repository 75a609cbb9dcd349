package io.sentinelha.resp.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.resp.Allocations;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.CommandRegistry;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.loop.HeapHeadroom;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Implements the CLIENT subcommands, apart from KILL and those for tracking. */
final class ClientCommands {

  private static final String UNBLOCKED = "UNBLOCKED client unblocked via CLIENT UNBLOCK";

  private ClientCommands() {}

  static void register(CommandRegistry registry) {
    registry
        .offer("client|id", call -> call.reply().integer(call.client().id()))
        .offer("client|info", call -> verbatim(call, List.of(call.client())))
        .offer("client|list", ClientCommands::list)
        .offer("client|getname", ClientCommands::getName)
        .offer("client|setname", ClientCommands::setName)
        .offer("client|setinfo", ClientCommands::setInfo)
        .offer("client|reply", ClientCommands::replyMode)
        .offer("client|pause", ClientCommands::pause)
        .offer("client|unpause", ClientCommands::unpause)
        .offer("client|unblock", ClientCommands::unblock)
        .offer("client|no-evict", call -> toggle(call, call.client()::noEvict))
        .offer("client|no-touch", call -> toggle(call, call.client()::noTouch))
        .offer("client|help", call -> SubcommandHelp.write(call, "CLIENT"))
        .offer("client|kill", ClientKill::kill);
  }

  private static void list(CommandCall call) {
    Args args = call.args();
    List<ServerClient> listed = new ArrayList<>(call.server().clients().all());
    if (args.count() >= 4 && args.is(2, "ID")) {
      Set<Long> wanted = new LinkedHashSet<>();
      for (int i = 3; i < args.count(); i++) {
        wanted.add(args.number(i, CommandError.of("ERR Invalid client ID")));
      }
      listed.removeIf(client -> !wanted.contains(client.id()));
    } else if (args.count() == 4 && args.is(2, "TYPE")) {
      ClientType type = ClientType.named(args.text(3));
      listed.removeIf(client -> ClientType.of(client) != type);
    } else if (args.count() != 2) {
      throw CommandError.SYNTAX;
    }
    verbatim(call, listed);
  }

  private static void verbatim(CommandCall call, List<ServerClient> clients) {
    List<byte[]> lines = new ArrayList<>();
    long unchecked = 0;
    for (ServerClient client : clients) {
      byte[] line = (ClientInfoFormatter.of(call.server(), client) + '\n').getBytes(UTF_8);
      lines.add(line);
      unchecked += line.length;
      if (unchecked > Allocations.STEP_BYTES) {
        if (!HeapHeadroom.OF_PROCESS.fitsBeforeReserve(unchecked)) {
          throw CommandError.HEAP_EXHAUSTED;
        }
        unchecked = 0;
      }
    }
    call.reply().verbatim("txt", lines);
  }

  private static void getName(CommandCall call) {
    String name = call.client().name();
    if (name.isEmpty()) {
      call.reply().nil();
    } else {
      call.reply().bulk(name);
    }
  }

  private static void setName(CommandCall call) {
    call.client().name(checkedName(call.args(), 2));
    call.reply().ok();
  }

  /** Returns a client name, or throws if it would break the format of CLIENT LIST. */
  static String checkedName(Args args, int index) {
    return withoutSpaces(args, index, "Client names");
  }

  private static String withoutSpaces(Args args, int index, String subject) {
    if (args.latin(index).chars().anyMatch(c -> c < '!' || c > '~')) {
      throw CommandError.of(
          "ERR " + subject + " cannot contain spaces, newlines or special characters.");
    }
    return args.text(index);
  }

  private static void setInfo(CommandCall call) {
    Args args = call.args();
    String option = args.text(2);
    boolean name = args.is(2, "LIB-NAME");
    if (!name && !args.is(2, "LIB-VER")) {
      throw CommandError.of("ERR Unrecognized option '" + option + "'");
    }
    String value = withoutSpaces(args, 3, option);
    ClientLibrary old = ClientLibrary.of(call.client());
    var library = new ClientLibrary(name ? value : old.name(), name ? old.version() : value);
    call.client().attach(ClientLibrary.class, library);
    call.reply().ok();
  }

  private static void replyMode(CommandCall call) {
    ServerClient client = call.client();
    Args args = call.args();
    if (args.is(2, "ON")) {
      client.replyMode(ServerClient.ReplyMode.ON);
      call.reply().ok();
    } else if (args.is(2, "OFF")) {
      client.replyMode(ServerClient.ReplyMode.OFF);
    } else if (args.is(2, "SKIP")) {
      if (client.replyMode() != ServerClient.ReplyMode.OFF) {
        client.replyMode(ServerClient.ReplyMode.SKIP_NEXT);
      }
    } else {
      throw CommandError.SYNTAX;
    }
  }

  private static void pause(CommandCall call) {
    Args args = call.args();
    SubcommandHelp.requireAtMost(call, 4);
    boolean everything = args.count() < 4 || args.is(3, "ALL");
    if (!everything && !args.is(3, "WRITE")) {
      throw CommandError.of("ERR CLIENT PAUSE mode must be WRITE or ALL");
    }
    long millis = args.number(2, CommandError.of("ERR timeout is not an integer or out of range"));
    if (millis < 0) {
      throw CommandError.of("ERR timeout is negative");
    }
    // Redis 7.0 overflows here: it replies OK and does not pause.
    if (millis > Long.MAX_VALUE - call.now()) {
      throw CommandError.of("ERR timeout is out of range");
    }
    call.server().pause().begin(call.now() + millis, everything);
    call.reply().ok();
  }

  private static void unpause(CommandCall call) {
    call.server().pause().end();
    call.reply().ok();
  }

  private static void unblock(CommandCall call) {
    Args args = call.args();
    SubcommandHelp.requireAtMost(call, 4);
    boolean error = args.count() == 4 && !args.is(3, "TIMEOUT");
    if (error && !args.is(3, "ERROR")) {
      throw CommandError.of("ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
    }
    ServerClient target = call.server().clients().find(args.number(2));
    boolean done = target != null && call.server().unblock(target, error ? UNBLOCKED : null);
    call.reply().integer(done ? 1 : 0);
  }

  /** Whether an argument is the first of the two words that it may be. */
  static boolean choice(Args args, int index, String yes, String no) {
    if (!args.is(index, yes) && !args.is(index, no)) {
      throw CommandError.SYNTAX;
    }
    return args.is(index, yes);
  }

  private static void toggle(CommandCall call, Consumer<Boolean> flag) {
    flag.accept(choice(call.args(), 2, "on", "off"));
    call.reply().ok();
  }
}
