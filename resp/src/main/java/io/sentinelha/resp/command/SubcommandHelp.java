package io.sentinelha.resp.command;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.docs.ArgumentDocs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Generates the HELP subcommand of a container command from the command table. */
public final class SubcommandHelp {

  private SubcommandHelp() {}

  public static void write(CommandCall call, String container) {
    Command command = call.server().commands().named(container);
    List<String> lines = new ArrayList<>();
    lines.add(container + " <subcommand> [<arg> [value] [opt] ...]. Subcommands are:");
    if (command != null && command.arity() == -1) {
      lines.add("(no subcommand)");
      lines.add(indented(command));
    }
    List<Command> all = new ArrayList<>(command == null ? List.of() : command.subcommands());
    all.sort(Comparator.comparing(sub -> sub.name().equals("help"))); // HELP comes last.
    for (Command sub : all) {
      String name = sub.name().toUpperCase(Locale.ROOT);
      lines.add((name + " " + ArgumentDocs.syntax(sub.docs().arguments())).stripTrailing());
      lines.add(indented(sub));
    }
    call.reply().array(lines.size());
    lines.forEach(line -> call.reply().simple(line));
  }

  /** Rejects a subcommand with more arguments than this, including both names. */
  static void requireAtMost(CommandCall call, int count) {
    if (call.args().count() > count) {
      String container = call.command().fullName().split("\\|", 2)[0];
      throw wrongSubcommand(call.args(), container.toUpperCase(Locale.ROOT));
    }
  }

  /** The error for a subcommand with too many arguments. */
  public static CommandError wrongSubcommand(Args args, String container) {
    return CommandError.latin(
        "ERR unknown subcommand or wrong number of arguments for '%s'. Try %s HELP."
            .formatted(args.forErrorMessage(1), container));
  }

  private static String indented(Command command) {
    String summary = command.docs().summary();
    return "    " + summary + (summary.endsWith(".") ? "" : ".");
  }
}
