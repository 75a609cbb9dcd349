package io.sentinelha.resp.command;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.resp.server.ServerClient;
import java.util.Locale;

/** The client types that CLIENT LIST and CLIENT KILL filter by. */
enum ClientType {
  NORMAL,
  REPLICA,
  PUBSUB,
  MASTER;

  static ClientType named(String word) {
    return switch (word.toLowerCase(Locale.ROOT)) {
      case "normal" -> NORMAL;
      case "slave", "replica" -> REPLICA;
      case "pubsub" -> PUBSUB;
      case "master" -> MASTER;
      default -> throw CommandError.of("ERR Unknown client type '" + word + "'");
    };
  }

  static ClientType of(ServerClient client) {
    LinkRole role = client.attachment(LinkRole.class);
    if (role == LinkRole.REPLICA || role == LinkRole.MASTER) {
      return role == LinkRole.REPLICA ? REPLICA : MASTER;
    }
    return client.subscriptions() > 0 ? PUBSUB : NORMAL;
  }
}
