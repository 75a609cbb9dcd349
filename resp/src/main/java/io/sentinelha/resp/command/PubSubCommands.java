package io.sentinelha.resp.command;

import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.Glob;
import io.sentinelha.resp.server.Call;
import io.sentinelha.resp.server.PubSub.Kind;
import io.sentinelha.resp.server.Registry;
import java.util.List;
import java.util.Set;

/**
 * Implements the subscribe and unsubscribe commands and PUBSUB. Each server has its own PUBLISH.
 */
public final class PubSubCommands {

  private PubSubCommands() {}

  /** Registers handlers for those commands that the server's table declares. */
  public static void register(Registry registry) {
    registry
        .on("subscribe", call -> subscribe(call, Kind.CHANNEL))
        .on("psubscribe", call -> subscribe(call, Kind.PATTERN))
        .on("unsubscribe", call -> unsubscribe(call, Kind.CHANNEL))
        .on("punsubscribe", call -> unsubscribe(call, Kind.PATTERN))
        .offer("ssubscribe", call -> subscribe(call, Kind.SHARD))
        .offer("sunsubscribe", call -> unsubscribe(call, Kind.SHARD))
        .offer("pubsub|channels", call -> channels(call, call.server().pubSub().channels()))
        .offer(
            "pubsub|shardchannels", call -> channels(call, call.server().pubSub().shardChannels()))
        .offer("pubsub|numsub", call -> counts(call, Kind.CHANNEL))
        .offer("pubsub|shardnumsub", call -> counts(call, Kind.SHARD))
        .offer("pubsub|numpat", call -> call.reply().integer(call.server().pubSub().patterns()))
        .offer("pubsub|help", call -> Help.write(call, "PUBSUB"));
  }

  private static void subscribe(Call call, Kind kind) {
    for (int i = 1; i < call.args().count(); i++) {
      call.server().pubSub().subscribe(call.client(), kind, call.args().value(i));
    }
  }

  private static void unsubscribe(Call call, Kind kind) {
    if (call.args().count() == 1) {
      call.server().pubSub().unsubscribeAll(call.client(), kind);
    }
    for (int i = 1; i < call.args().count(); i++) {
      call.server().pubSub().unsubscribe(call.client(), kind, call.args().value(i));
    }
  }

  private static void channels(Call call, Set<Bytes> all) {
    if (call.args().count() > 3) {
      throw Help.wrongSubcommand(call.args(), "PUBSUB");
    }
    List<Bytes> told = List.copyOf(all);
    if (call.args().count() == 3) {
      Glob glob = Glob.of(call.args().value(2));
      told = all.stream().filter(glob::matches).toList();
    }
    call.reply().array(told.size());
    told.forEach(name -> call.reply().bulk(name));
  }

  private static void counts(Call call, Kind kind) {
    int count = call.args().count();
    call.reply().array(2L * (count - 2));
    for (int i = 2; i < count; i++) {
      Bytes name = call.args().value(i);
      call.reply().bulk(name).integer(call.server().pubSub().subscribers(kind, name));
    }
  }
}
