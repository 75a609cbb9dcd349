package io.sentinelha.resp.command;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Glob;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.Slice;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.CommandRegistry;
import io.sentinelha.resp.server.spec.AclCategory;
import io.sentinelha.resp.server.spec.KeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Implements COMMAND and its subcommands from the command table. */
public final class CommandCommands {

  private CommandCommands() {}

  /** Registers handlers for those subcommands that the server's table declares. */
  public static void register(CommandRegistry registry) {
    registry
        .on("command", call -> infoOfAll(call))
        .offer("command|count", call -> call.reply().integer(all(call).size()))
        .offer("command|info", CommandCommands::info)
        .offer("command|docs", CommandCommands::docs)
        .offer("command|list", CommandCommands::list)
        .offer("command|getkeys", call -> keys(call, false))
        .offer("command|getkeysandflags", call -> keys(call, true))
        .offer("command|help", call -> SubcommandHelp.write(call, "COMMAND"));
  }

  private static List<Command> all(CommandCall call) {
    return call.server().commands().callable();
  }

  private static void infoOfAll(CommandCall call) {
    List<Command> all = all(call);
    call.reply().array(all.size());
    all.forEach(command -> CommandDescription.info(command, call.reply()));
  }

  private static void info(CommandCall call) {
    Args args = call.args();
    if (args.count() == 2) {
      infoOfAll(call);
      return;
    }
    call.reply().array(args.count() - 2L);
    for (int i = 2; i < args.count(); i++) {
      Command command = call.server().commands().called(args.text(i));
      if (command == null) {
        call.reply().nil();
      } else {
        CommandDescription.info(command, call.reply());
      }
    }
  }

  private static void docs(CommandCall call) {
    Args args = call.args();
    List<Command> requested = new ArrayList<>();
    for (int i = 2; i < args.count(); i++) {
      Command command = call.server().commands().called(args.text(i));
      if (command != null) {
        requested.add(command);
      }
    }
    CommandDescription.docs(args.count() == 2 ? all(call) : requested, call.reply());
  }

  private static void list(CommandCall call) {
    Args args = call.args();
    Predicate<Command> filter = command -> true;
    if (args.count() == 5 && args.is(2, "FILTERBY")) {
      filter = filter(args);
    } else if (args.count() != 2) {
      throw CommandError.SYNTAX;
    }
    List<String> names = new ArrayList<>();
    for (Command command : all(call)) {
      if (filter.test(command)) {
        names.add(command.fullName());
      }
      command.subcommands().stream().filter(filter).forEach(sub -> names.add(sub.fullName()));
    }
    call.reply().array(names.size());
    names.forEach(name -> call.reply().bulk(name));
  }

  private static Predicate<Command> filter(Args args) {
    if (args.is(3, "MODULE")) {
      return command -> false;
    }
    if (args.is(3, "ACLCAT")) {
      Optional<AclCategory> category = AclCategory.named(args.text(4));
      return command -> category.map(command.categories()::contains).orElse(false);
    }
    if (args.is(3, "PATTERN")) {
      Glob glob = Glob.ignoringCase(args.value(4));
      return command -> glob.matches(Bytes.utf8(command.fullName()));
    }
    throw CommandError.SYNTAX;
  }

  private static void keys(CommandCall call, boolean withFlags) {
    Args inner = call.args().from(2);
    Command command = find(call, inner);
    if (command == null) {
      throw CommandError.of("ERR Invalid command specified");
    }
    if (command.keys().stream().noneMatch(KeySpec::isKey)) {
      throw CommandError.of("ERR The command has no key arguments");
    }
    if (!command.acceptsArgumentCount(inner.count())) {
      throw CommandError.of("ERR Invalid number of arguments specified for command");
    }
    ReplyBuffer reply = call.reply();
    List<Map.Entry<Slice, List<String>>> keys = new ArrayList<>();
    for (KeySpec spec : command.keys()) {
      if (!spec.isKey() || spec.isPatterns()) {
        continue;
      }
      List<Integer> positions = spec.positions(command.name(), inner);
      if (positions == null) {
        throw CommandError.of("ERR Invalid arguments specified for command");
      }
      for (int at : positions) {
        keys.add(Map.entry(inner.slice(at), spec.flags(command.name(), inner)));
      }
    }
    reply.array(keys.size());
    for (Map.Entry<Slice, List<String>> key : keys) {
      if (withFlags) {
        CommandDescription.flags(key.getValue(), reply.array(2).bulk(key.getKey()));
      } else {
        reply.bulk(key.getKey());
      }
    }
  }

  private static @Nullable Command find(CommandCall call, Args inner) {
    Command command = call.server().commands().called(inner.text(0));
    if (command != null && command.isContainer() && inner.count() > 1) {
      return call.server().commands().called(inner.text(0) + "|" + inner.text(1));
    }
    return command;
  }
}
