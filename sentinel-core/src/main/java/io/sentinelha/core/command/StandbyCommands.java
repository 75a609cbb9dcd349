package io.sentinelha.core.command;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.MemoryUse;
import io.sentinelha.core.engine.PromotedData;
import io.sentinelha.core.engine.StandbyView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.whatif.NodeMemory;
import io.sentinelha.quorum.standby.DiscardConsent;
import io.sentinelha.quorum.standby.GroupRole;
import io.sentinelha.quorum.standby.RoleRecord;
import io.sentinelha.quorum.standby.StandbyMemory;
import io.sentinelha.quorum.standby.StandbyText;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.CommandCall;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Handles SENTINEL STANDBY, on which the commands of {@code sentinel standby} are built. */
record StandbyCommands(ManagementCommands management, LongSupplier clock) {

  private static final long LONGEST_HOLD_MILLIS = 60_000;
  private static final CommandError USAGE =
      CommandError.of(
          "ERR syntax error: SENTINEL STANDBY STATUS <name> | ROLE <name> <role> <version>"
              + " | HOLD <name> <ms>; see 'sentinel standby --help'");

  void handle(CommandCall call) {
    Args args = call.args();
    PrimaryView master = management.view().get().primaries().get(args.text(3));
    if (master == null) {
      throw InspectionCommands.NO_SUCH_MASTER;
    }
    String name = master.name();
    switch (args.text(2).toLowerCase(Locale.ROOT) + "/" + args.count()) {
      case "status/4" -> DiagnosticCommands.write(call.reply(), status(master));
      case "role/6" -> {
        GroupRole.Kind kind = GroupRole.Kind.named(args.text(4)).orElseThrow(() -> USAGE);
        long version = args.number(5);
        management.submit(call, id -> new Event.ChangeGroupRole(id, name, kind, version));
      }
      case "consent/5" -> {
        DiscardConsent consent =
            StandbyText.parse(args.text(4))
                .flatMap(StandbyMemory::consent)
                .orElseThrow(() -> USAGE);
        management.submit(call, id -> new Event.ConsentGiven(id, name, consent));
      }
      case "hold/5" -> {
        long millis = Math.min(args.number(4), LONGEST_HOLD_MILLIS);
        management.submit(call, id -> new Event.HoldProxies(id, name, millis));
      }
      case "record/5" -> {
        RoleRecord record = RoleRecord.parse(args.text(4)).orElseThrow(() -> USAGE);
        management.submitPipelined(call, id -> new Event.RoleTold(id, name, record));
      }
      default -> throw USAGE;
    }
  }

  private Map<String, String> status(PrimaryView master) {
    StandbyView standby = master.standby();
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("role", standby.kind().wireName());
    fields.put("role-epoch", Long.toString(standby.record().chosen().since()));
    fields.put("version", Long.toString(standby.version()));
    boolean isChanging = !standby.record().isSettled() || master.isFailingOver();
    fields.put("changing", isChanging ? "1" : "0");
    fields.put("standby-link", master.settings().standbyLink().map(Endpoint::toString).orElse(""));
    fields.put("head", master.address().toString());
    fields.put("head-link", standby.feed().map(feed -> feed.isUp() ? "up" : "down").orElse("none"));
    long now = clock.getAsLong();
    PromotedData data = standby.promoted();
    long age = standby.completeAt().filter(any -> data.isDated()).map(at -> now - at).orElse(-1L);
    fields.put("complete-ms", Long.toString(age));
    fields.put("promotion-keys", Long.toString(data.keys()));
    fields.put("most-keys", Long.toString(data.mostKeys()));
    fields.put("evicted-bytes", Long.toString(evictedBytes(master)));
    fields.put("lacking-bytes", Long.toString(lackingBytes(master)));
    fields.putAll(standby.promotion().fields());
    fields.put("marks", StandbyText.format(standby.memory()));
    standby.link().ifPresent(link -> fields.putAll(link.fields()));
    standby.report().forEach(fields::putIfAbsent);
    return fields;
  }

  /** The most that a node of a full cache would evict once it is promoted. */
  private static long evictedBytes(PrimaryView master) {
    return promotable(master)
        .filter(memory -> !memory.isLacking() && memory.use().evicts() != MemoryUse.Evicts.NO_KEYS)
        .mapToLong(NodeMemory::excess)
        .reduce(0, Math::max);
  }

  /** How much memory the best node lacks to take writes; 0 if any has enough. */
  private static long lackingBytes(PrimaryView master) {
    return promotable(master)
        .mapToLong(memory -> memory.isLacking() ? memory.excess() : 0)
        .min()
        .orElse(0);
  }

  private static Stream<NodeMemory> promotable(PrimaryView master) {
    return master
        .nodes()
        .filter(node -> !node.isDown() && (node.isPrimary() || node.info().priority() != 0))
        .map(node -> new NodeMemory(master, node));
  }
}
