package io.sentinelha.server.command.string;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.Items;

/**
 * Implements DELEX, DELIFEQ and DIGEST. Deletions are propagated as DEL, which Redis 7.0 can run.
 */
final class CompareCommands {

  private static final CommandError NO_CONDITION =
      CommandError.of("ERR Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE");

  private CompareCommands() {}

  static void register(DataCommandRegistry registry) {
    registry
        .on("delex", CompareCommands::delEx)
        .on("delifeq", CompareCommands::delIfEq)
        .on("digest", CompareCommands::digest);
  }

  private static void delEx(DataCall call) {
    Args args = call.args();
    if (args.count() != 2 && args.count() != 4) {
      throw CommandArguments.wrongCount(call);
    }
    Object item = call.find(1);
    if (item == null || args.count() == 2) {
      deleteIf(call, item != null);
      return;
    }
    if (!Items.isString(item)) {
      throw CommandError.of("ERR Key should be of string type if conditions are specified");
    }
    ValueCondition condition =
        CommandArguments.choice(args, 2, ValueCondition.values(), NO_CONDITION);
    deleteIf(call, condition.holds(item, args.slice(3)));
  }

  private static void delIfEq(DataCall call) {
    deleteIf(call, ValueCondition.IFEQ.holds(call.findString(1), call.args().slice(2)));
  }

  private static void deleteIf(DataCall call, boolean holds) {
    if (holds) {
      call.delete(1);
      call.propagate("DEL", call.args().bytes(1));
    }
    call.reply().integer(holds ? 1 : 0);
  }

  private static void digest(DataCall call) {
    Object string = call.readString(1);
    if (string == null) {
      call.reply().nil();
    } else {
      call.reply().bulk(Xxh3.hex(Items.text(string)));
    }
  }
}
