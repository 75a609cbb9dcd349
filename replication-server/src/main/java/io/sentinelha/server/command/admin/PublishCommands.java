package io.sentinelha.server.command.admin;

import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.command.PubSubCommands;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.resp.server.PubSub;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;

/**
 * Implements PUBLISH and SPUBLISH, which are replicated, and registers the other Pub/Sub commands.
 */
public final class PublishCommands implements CommandFamily {
  @Override
  public void register(DataCommandRegistry registry) {
    registry
        .table(PublishCommands.class, "pubsub.txt")
        .on("publish", PublishCommands::publish)
        .on("spublish", PublishCommands::publish);
    PubSubCommands.register(registry.common());
    PubSub pubSub = registry.engine().pubSub();
    registry.info(
        "Stats",
        line -> {
          line.accept("pubsub_channels", pubSub.channelCount());
          line.accept("pubsub_patterns", pubSub.patterns());
          line.accept("pubsubshard_channels", pubSub.shardChannelCount());
        });
  }

  private static void publish(DataCall call) {
    if (call.client().attachment(LinkRole.class) == LinkRole.FILE) {
      call.reply().integer(0); // It was delivered before the restart.
      return;
    }
    Bytes channel = call.args().value(1);
    byte[] message = call.args().bytes(2);
    PubSub pubSub = call.engine().pubSub();
    boolean shard = call.command().name().equals("spublish");
    int receivers =
        shard ? pubSub.publishShard(channel, message) : pubSub.publish(channel, message);
    call.propagateAlways();
    call.reply().integer(receivers);
  }
}
