package io.sentinelha.server.command.admin;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.keyspace.Database;
import io.sentinelha.server.store.Items;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Implements MEMORY USAGE, STATS, DOCTOR and the other MEMORY subcommands. */
final class MemoryCommands {
  /** Bytes of a key's slot in the hash table. */
  private static final int SLOT = 8;

  /** MEMORY DOCTOR makes no diagnosis below this usage. */
  private static final long MIN_BYTES_FOR_DOCTOR = 5 << 20;

  void register(DataCommandRegistry registry) {
    registry
        .on("memory|usage", MemoryCommands::usage)
        .on("memory|stats", MemoryCommands::stats)
        .on("memory|doctor", MemoryCommands::doctor)
        .on("memory|malloc-stats", MemoryCommands::heap)
        .on("memory|purge", call -> call.reply().ok());
  }

  private static void usage(DataCall call) {
    Args args = call.args();
    for (int i = 3; i < args.count(); i += 2) {
      if (!args.is(i, "SAMPLES") || i + 1 >= args.count() || args.number(i + 1) < 0) {
        throw CommandError.SYNTAX;
      }
    }
    Object item = call.peek(2);
    if (item == null) {
      call.reply().nil();
    } else {
      call.reply().integer(Items.memory(item) + SLOT);
    }
  }

  private static void stats(DataCall call) {
    DataEngine engine = call.engine();
    List<Database> used = engine.databases().stream().filter(db -> db.keys().size() > 0).toList();
    long total = engine.usedMemory();
    long peak = engine.memory().peak();
    long keys = engine.databases().keyCount();
    long data = engine.memory().data();
    MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
    long resident = engine.diagnostics().hostUsage().residentBytes();
    ReplyBuffer reply = call.reply();
    reply.map(16L + used.size());
    reply.bulk("peak.allocated").integer(peak);
    reply.bulk("total.allocated").integer(total);
    reply.bulk("startup.allocated").integer(0);
    reply.bulk("clients.normal").integer(engine.memory().clients());
    reply.bulk("lua.caches").integer(0);
    reply.bulk("functions.caches").integer(0);
    for (Database db : used) {
      reply.bulk("db." + db.index()).map(3);
      reply.bulk("overhead.hashtable.main").integer(db.keys().memory());
      reply.bulk("overhead.hashtable.expires").integer(0);
      reply.bulk("overhead.hashtable.slot-to-keys").integer(0);
    }
    reply.bulk("overhead.total").integer(total - data);
    reply.bulk("keys.count").integer(keys);
    reply.bulk("keys.bytes-per-key").integer(keys == 0 ? 0 : total / keys);
    reply.bulk("dataset.bytes").integer(data);
    reply.bulk("dataset.percentage").dbl(total == 0 ? 0 : 100.0 * data / total);
    reply.bulk("peak.percentage").dbl(peak == 0 ? 0 : 100.0 * total / peak);
    reply.bulk("allocator.allocated").integer(heap.getUsed());
    reply.bulk("allocator.active").integer(heap.getCommitted());
    reply.bulk("allocator.resident").integer(resident);
    reply.bulk("fragmentation").dbl(total == 0 ? 0 : (double) resident / total);
  }

  private static void doctor(DataCall call) {
    DataEngine engine = call.engine();
    long used = engine.usedMemory();
    List<String> found = new ArrayList<>();
    if (engine.memory().peak() > used + used / 2) {
      found.add(
          "Peak memory usage was much higher than current usage. The JVM returns memory to the"
              + " operating system only after garbage collection.");
    }
    if (engine.eviction().isLimitLowered()) {
      found.add(
          "maxmemory is above the largest data set that fits, so a limit of "
              + InfoSections.human(engine.eviction().limit())
              + " applies. Give the server more memory, or lower maxmemory.");
    }
    if (engine.memory().clients() > used / 2) {
      found.add("Client buffers use most of the memory. Run CLIENT LIST to find the largest.");
    }
    String text;
    if (used < MIN_BYTES_FOR_DOCTOR) {
      text = "This server uses too little memory for a diagnosis.\n";
    } else if (found.isEmpty()) {
      text = "No memory problems were found.\n";
    } else {
      text = String.join("\n", found) + "\n";
    }
    call.reply().verbatim("txt", text);
  }

  private static void heap(DataCall call) {
    MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
    call.reply()
        .verbatim(
            "txt",
            String.format(
                Locale.ROOT,
                "Java heap: used %d, committed %d, at most %d bytes\n",
                heap.getUsed(),
                heap.getCommitted(),
                heap.getMax()));
  }
}
