package io.sentinelha.server.command.key;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.Slice;
import io.sentinelha.resp.command.SubcommandHelp;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.keyspace.Eviction;
import io.sentinelha.server.store.Items;
import java.util.Arrays;

/** Implements DEBUG POPULATE, which creates test keys. They do not reach replicas or the AOF. */
final class PopulateCommand {

  /** The numbers in a key and its value, its header and its slot in the table. */
  private static final int KEY_BYTES = 56;

  private static final double SIZE_CLASS_FACTOR = 1.125;

  private PopulateCommand() {}

  static void populate(DataCall call) {
    Args args = call.args();
    if (args.count() < 3 || args.count() > 5) {
      throw SubcommandHelp.wrongSubcommand(call.args(), "DEBUG");
    }
    long count = positive(args, 2);
    String prefix = args.count() > 3 ? args.text(3) : "key";
    long size = args.count() > 4 ? positive(args, 4) : 0;
    if (count * (KEY_BYTES + SIZE_CLASS_FACTOR * (prefix.length() + size))
        > call.engine().eviction().free()) {
      throw Eviction.HEAP_FULL; // The memory budget cannot refuse a command after its first key.
    }
    for (long i = 0; i < count; i++) {
      byte[] key = (prefix + ":" + i).getBytes(UTF_8);
      if (call.engine().keys().find(call.db(), key) == null) {
        byte[] value = ("value:" + i).getBytes(UTF_8);
        byte[] text = size == 0 ? value : Arrays.copyOf(value, (int) size);
        Object item = Items.adoptString(Slice.of(key), text, Items.NEVER, false);
        Items.access(item, call.engine().accessClock().initial(call.now()));
        call.engine().keys().put(call.db(), null, item);
      }
    }
    call.reply().ok();
  }

  private static long positive(Args args, int index) {
    return CommandArguments.between(
        0, Integer.MAX_VALUE, args, index, "ERR value is out of range, must be positive");
  }
}
