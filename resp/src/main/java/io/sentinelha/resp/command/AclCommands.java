package io.sentinelha.resp.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.acl.Acl;
import io.sentinelha.resp.acl.AclLog;
import io.sentinelha.resp.acl.AclSettings;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.CommandRegistry;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.DeferredReply;
import io.sentinelha.resp.server.spec.AclCategory;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Implements the ACL subcommands. */
public final class AclCommands {

  private static final int MAX_GENPASS_BITS = 4096;
  private static final int DEFAULT_GENPASS_BITS = 256;
  private static final int DEFAULT_LOG_COUNT = 10;

  private AclCommands() {}

  /** Registers the subcommands and the ACL directives. */
  public static Acl register(CommandRegistry registry) {
    CommandServer server = registry.server();
    AclSettings settings = new AclSettings();
    Acl acl = new Acl(server, settings, client -> ClientInfoFormatter.of(server, client));
    server.access(acl);
    settings.register(registry, acl);
    registry
        .on("acl|whoami", call -> call.reply().bulk(call.client().user()))
        .on("acl|users", call -> texts(call, acl.names()))
        .on("acl|list", call -> latin(call.reply(), acl.lines()))
        .on("acl|getuser", call -> acl.describe(call.args().text(2), call.reply()))
        .on("acl|setuser", call -> setUser(call, acl))
        .on("acl|deluser", call -> deleteUsers(call, acl))
        .on("acl|cat", AclCommands::categories)
        .on("acl|genpass", AclCommands::password)
        .on("acl|dryrun", call -> dryRun(call, acl))
        .on("acl|log", call -> log(call, acl.log()))
        .on("acl|load", call -> file(call, () -> settings.load(acl)))
        .on("acl|save", call -> file(call, () -> settings.save(acl)))
        .on("acl|help", call -> SubcommandHelp.write(call, "ACL"));
    return acl;
  }

  /** Replies once a change to the users has been saved. */
  private static void replyWhenSaved(CommandCall call, Acl acl, Consumer<ReplyBuffer> answer) {
    Acl.UserStore store = acl.store();
    if (store == null) {
      answer.accept(call.reply());
      return;
    }
    DeferredReply later = call.defer();
    store.save(failure ->
        later.complete(reply -> failure.ifPresentOrElse(reply::error, () -> answer.accept(reply))));
  }

  private static void texts(CommandCall call, List<String> all) {
    call.reply().array(all.size());
    all.forEach(call.reply()::bulk);
  }

  /** Writes an array of Latin-1 strings. */
  private static void latin(ReplyBuffer reply, List<String> all) {
    reply.array(all.size());
    all.forEach(text -> reply.bulk(text.getBytes(ISO_8859_1)));
  }

  private static void setUser(CommandCall call, Acl acl) {
    Args args = call.args();
    List<String> rules = IntStream.range(3, args.count()).mapToObj(args::latin).toList();
    Acl.UserStore store = acl.store();
    for (int i = 2; store != null && i < args.count(); i++) {
      if (args.length(i) > store.maxTokenBytes()) {
        throw CommandError.of(
            "ERR A user name or rule can have " + store.maxTokenBytes() + " bytes at most");
      }
    }
    try {
      acl.set(args.text(2), rules);
    } catch (IllegalArgumentException e) {
      throw CommandError.latin("ERR " + e.getMessage());
    }
    replyWhenSaved(call, acl, ReplyBuffer::ok);
  }

  private static void deleteUsers(CommandCall call, Acl acl) {
    Args args = call.args();
    List<String> names = IntStream.range(2, args.count()).mapToObj(args::text).toList();
    if (names.contains("default")) {
      throw CommandError.of("ERR The 'default' user cannot be removed");
    }
    int count = acl.delete(names);
    replyWhenSaved(call, acl, reply -> reply.integer(count));
  }

  private static void categories(CommandCall call) {
    Args args = call.args();
    SubcommandHelp.requireAtMost(call, 3);
    if (args.count() == 2) {
      texts(call, Stream.of(AclCategory.values()).map(AclCategory::word).toList());
      return;
    }
    AclCategory category =
        AclCategory.named(args.text(2))
            .orElseThrow(
                () -> CommandError.latin("ERR Unknown category '" + args.forErrorMessage(2) + "'"));
    Stream<Command> all = call.server().commands().withSubcommands().stream();
    texts(call, all.filter(c -> c.categories().contains(category)).map(Command::fullName).toList());
  }

  private static void password(CommandCall call) {
    Args args = call.args();
    SubcommandHelp.requireAtMost(call, 3);
    long bits = args.count() == 3 ? args.number(2) : DEFAULT_GENPASS_BITS;
    if (bits < 1 || bits > MAX_GENPASS_BITS) {
      throw CommandError.of(
          "ERR ACL GENPASS argument must be the number of bits for the output password, a positive"
              + " number up to "
              + MAX_GENPASS_BITS);
    }
    call.reply().bulk(call.server().randomHex((int) (bits + 3) / 4));
  }

  private static void dryRun(CommandCall call, Acl acl) {
    Args args = call.args();
    String user = args.text(2);
    if (!acl.exists(user)) {
      throw CommandError.of("ERR User '" + user + "' not found");
    }
    Args request = args.from(3);
    Command command = call.server().commands().of(request);
    if (command == null) {
      throw CommandError.latin("ERR Command '" + args.forErrorMessage(3) + "' not found");
    }
    if (!command.acceptsArgumentCount(request.count())) {
      throw command.wrongArity();
    }
    String denial = acl.dryRun(user, command, request);
    if (denial == null) {
      call.reply().ok();
    } else {
      call.reply().bulk(denial.getBytes(ISO_8859_1));
    }
  }

  private static void log(CommandCall call, AclLog log) {
    Args args = call.args();
    SubcommandHelp.requireAtMost(call, 3);
    if (args.count() == 3 && args.is(2, "RESET")) {
      log.clear();
      call.reply().ok();
    } else {
      long count = args.count() == 3 ? Math.max(0, args.number(2)) : DEFAULT_LOG_COUNT;
      log.write(call.reply(), count, call.now());
    }
  }

  private static void file(CommandCall call, Runnable work) {
    try {
      work.run();
    } catch (IllegalArgumentException e) {
      throw CommandError.of("ERR " + e.getMessage());
    }
    call.reply().ok();
  }
}
