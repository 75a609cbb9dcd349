package io.sentinelha.resp.command;

import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.Glob;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.CommandRegistry;
import io.sentinelha.resp.server.PubSub.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Implements the subscribe and unsubscribe commands and PUBSUB. Each server has its own PUBLISH.
 */
public final class PubSubCommands {

  private PubSubCommands() {}

  /** Registers handlers for those commands that the server's table declares. */
  public static void register(CommandRegistry registry) {
    registry
        .on("subscribe", call -> subscribe(call, Kind.CHANNEL))
        .on("psubscribe", call -> subscribe(call, Kind.PATTERN))
        .on("unsubscribe", call -> unsubscribe(call, Kind.CHANNEL))
        .on("punsubscribe", call -> unsubscribe(call, Kind.PATTERN))
        .offer("ssubscribe", call -> subscribe(call, Kind.SHARD))
        .offer("sunsubscribe", call -> unsubscribe(call, Kind.SHARD))
        .offer("pubsub|channels", call -> channels(call, Kind.CHANNEL))
        .offer("pubsub|shardchannels", call -> channels(call, Kind.SHARD))
        .offer("pubsub|numsub", call -> counts(call, Kind.CHANNEL))
        .offer("pubsub|shardnumsub", call -> counts(call, Kind.SHARD))
        .offer("pubsub|numpat", call -> call.reply().integer(call.server().pubSub().patterns()))
        .offer("pubsub|help", call -> SubcommandHelp.write(call, "PUBSUB"));
  }

  private static void subscribe(CommandCall call, Kind kind) {
    for (int i = 1; i < call.args().count(); i++) {
      call.server().pubSub().subscribe(call.client(), kind, call.args().value(i));
    }
  }

  private static void unsubscribe(CommandCall call, Kind kind) {
    if (call.args().count() == 1) {
      call.server().pubSub().unsubscribeAll(call.client(), kind);
    }
    for (int i = 1; i < call.args().count(); i++) {
      call.server().pubSub().unsubscribe(call.client(), kind, call.args().value(i));
    }
  }

  private static void channels(CommandCall call, Kind kind) {
    SubcommandHelp.requireAtMost(call, 3);
    List<Bytes> matching = new ArrayList<>(call.server().pubSub().channels(kind));
    if (call.args().count() == 3) {
      matching.removeIf(Predicate.not(Glob.of(call.args().value(2))::matches));
    }
    call.reply().array(matching.size());
    matching.forEach(name -> call.reply().bulk(name));
  }

  private static void counts(CommandCall call, Kind kind) {
    int count = call.args().count();
    call.reply().array(2L * (count - 2));
    for (int i = 2; i < count; i++) {
      Bytes name = call.args().value(i);
      call.reply().bulk(name).integer(call.server().pubSub().subscribers(kind, name));
    }
  }
}
