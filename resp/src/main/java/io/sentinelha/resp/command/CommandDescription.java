package io.sentinelha.resp.command;

import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.docs.ArgumentDocs;
import io.sentinelha.resp.server.docs.CommandDocs;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.resp.server.spec.KeySpec;
import java.util.List;

/** Writes the replies of COMMAND, COMMAND INFO and COMMAND DOCS. */
final class CommandDescription {

  private CommandDescription() {}

  /** The ten fields of COMMAND INFO. */
  static void info(Command command, ReplyBuffer reply) {
    reply.array(10);
    reply.bulk(command.fullName()).integer(command.arity());
    flags(
        command.flags().stream().filter(CommandFlag::isShown).map(CommandFlag::word).toList(),
        reply);
    command.legacyKeys().forEach(reply::integer);
    reply.set(command.categories().size());
    command.categories().forEach(category -> reply.simple("@" + category.word()));
    reply.set(command.tips().size());
    command.tips().forEach(reply::bulk);
    reply.set(command.keys().size());
    command.keys().forEach(spec -> write(spec, reply));
    List<Command> subcommands = command.subcommands();
    if (subcommands.isEmpty()) {
      reply.set(0); // Redis sends a set if there are no subcommands, otherwise an array.
    } else {
      reply.array(subcommands.size());
      subcommands.forEach(sub -> info(sub, reply));
    }
  }

  static void flags(List<String> flags, ReplyBuffer reply) {
    reply.set(flags.size());
    flags.forEach(reply::simple);
  }

  private static void write(KeySpec spec, ReplyBuffer reply) {
    reply.map(3);
    reply.bulk("flags");
    flags(spec.flags(), reply);
    reply.bulk("begin_search").map(2).bulk("type");
    boolean known = spec.find() == KeySpec.Find.RANGE || spec.find() == KeySpec.Find.KEYNUM;
    if (known && spec.keyword() != null) {
      reply.bulk("keyword").bulk("spec").map(2);
      reply.bulk("keyword").bulk(spec.keyword()).bulk("startfrom").integer(spec.begin());
    } else if (known) {
      reply.bulk("index").bulk("spec").map(1).bulk("index").integer(spec.begin());
    } else {
      reply.bulk("unknown").bulk("spec").map(0);
    }
    reply.bulk("find_keys").map(2).bulk("type");
    switch (spec.find()) {
      case RANGE -> numbers(spec, reply, "range", "lastkey", "keystep", "limit");
      case KEYNUM -> numbers(spec, reply, "keynum", "keynumidx", "firstkey", "keystep");
      default -> reply.bulk("unknown").bulk("spec").map(0);
    }
  }

  private static void numbers(KeySpec spec, ReplyBuffer reply, String type, String... names) {
    reply.bulk(type).bulk("spec").map(names.length);
    for (int i = 0; i < names.length; i++) {
      reply.bulk(names[i]).integer(spec.numbers().get(i));
    }
  }

  /** The map of COMMAND DOCS. */
  static void docs(List<Command> commands, ReplyBuffer reply) {
    reply.map(commands.size());
    for (Command command : commands) {
      reply.bulk(command.fullName());
      docs(command, reply);
    }
  }

  private static void docs(Command command, ReplyBuffer reply) {
    CommandDocs docs = command.docs();
    boolean deprecated = !docs.deprecatedSince().isEmpty();
    List<Command> subcommands = command.subcommands();
    reply.map(
        3
            + count(!docs.complexity().isEmpty())
            + 3 * count(deprecated)
            + count(!docs.arguments().isEmpty())
            + count(!subcommands.isEmpty()));
    reply.bulk("summary").bulk(docs.summary());
    reply.bulk("since").bulk(docs.since());
    reply.bulk("group").bulk(docs.group());
    if (!docs.complexity().isEmpty()) {
      reply.bulk("complexity").bulk(docs.complexity());
    }
    if (deprecated) {
      reply.bulk("doc_flags").set(1).simple("deprecated");
      reply.bulk("deprecated_since").bulk(docs.deprecatedSince());
      reply.bulk("replaced_by").bulk(docs.replacedBy());
    }
    if (!docs.arguments().isEmpty()) {
      arguments(docs.arguments(), reply);
    }
    if (!subcommands.isEmpty()) {
      reply.bulk("subcommands");
      docs(subcommands, reply);
    }
  }

  private static int count(boolean yes) {
    return yes ? 1 : 0;
  }

  private static void arguments(List<ArgumentDocs> arguments, ReplyBuffer reply) {
    reply.bulk("arguments").array(arguments.size());
    arguments.forEach(argument -> write(argument, reply));
  }

  private static void write(ArgumentDocs argument, ReplyBuffer reply) {
    reply.map(
        2
            + count(!argument.token().isEmpty())
            + count(!argument.since().isEmpty())
            + count(!argument.flags().isEmpty())
            + count(!argument.parts().isEmpty()));
    reply.bulk("name").bulk(argument.name());
    reply.bulk("type").bulk(argument.type());
    if (!argument.token().isEmpty()) {
      reply.bulk("token").bulk(argument.token());
    }
    if (!argument.since().isEmpty()) {
      reply.bulk("since").bulk(argument.since());
    }
    if (!argument.flags().isEmpty()) {
      reply.bulk("flags");
      flags(argument.flags(), reply);
    }
    if (!argument.parts().isEmpty()) {
      arguments(argument.parts(), reply);
    }
  }
}
