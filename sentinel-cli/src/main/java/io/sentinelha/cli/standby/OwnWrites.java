package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.Connection;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.core.engine.History;
import io.sentinelha.quorum.view.Position;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Finds out whether a former standby has writes that its source lacks. Offsets cannot tell, because
 * pings and hellos raise them too. So this reads the master's backlog since its promotion.
 */
final class OwnWrites {

  private static final int TIMEOUT_MILLIS = 15_000;

  private static final Set<String> NO_DATA =
      Set.of("PING", "SELECT", "MULTI", "EXEC", "PUBLISH", "SPUBLISH", "REPLCONF", "SCRIPT");

  /** The form in which a master replicates the expiry of one key. */
  private static final Set<String> DELETIONS = Set.of("DEL", "UNLINK");

  private OwnWrites() {}

  /**
   * False also if that cannot be shown, as after a failover at either site.
   *
   * @param master a connection that serves no further command
   * @param source the position of the source's master
   */
  static boolean hasNone(NodeConnection master, Position source) throws IOException {
    History own = master.info().history().orElse(new History("", "", 0, -1));
    if (!own.previousId().equals(source.history())
        || own.heldOf(source.history()) > source.offset()
        || !hasBacklogFrom(master, own.forkedAt())) {
      return false;
    }
    RespValue reply = master.exchange(List.of("PSYNC", own.id(), Long.toString(own.forkedAt())));
    if (!RespClient.text(reply).startsWith("CONTINUE")) {
      return false;
    }
    long expired = master.info().keyStats().dropped() - master.info().keyspace().evictedKeys();
    for (long offset = own.forkedAt(); offset <= own.offset(); ) {
      List<String> command = Connection.texts(master.receive(TIMEOUT_MILLIS));
      String name = command.isEmpty() ? "" : command.get(0).toUpperCase(Locale.ROOT);
      boolean isExpiry = DELETIONS.contains(name) && command.size() == 2 && expired-- > 0;
      if (!isExpiry && !NO_DATA.contains(name)) {
        return false;
      }
      offset += Connection.encode(command).length;
    }
    return true;
  }

  /** Without it, PSYNC would make the master fork. */
  private static boolean hasBacklogFrom(NodeConnection master, long offset) throws IOException {
    String first =
        RespClient.info(master.call("INFO", "replication"))
            .getOrDefault("repl_backlog_first_byte_offset", "");
    return first.matches("[1-9]\\d{0,17}") && Long.parseLong(first) <= offset;
  }
}
