package io.sentinelha.server.keyspace;

import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.config.TextSetting;
import io.sentinelha.resp.server.Client;
import io.sentinelha.resp.server.Clients;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.resp.server.Registry;
import io.sentinelha.resp.server.loop.Transport;
import io.sentinelha.server.observe.DataStats;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code maxmemory-clients}: while all clients together hold too much, the largest is disconnected.
 */
public final class ClientEviction {
  private static final Logger log = LoggerFactory.getLogger(ClientEviction.class);

  /** As in Redis: below this nobody could stay connected to raise the limit again. */
  private static final long LEAST = 128 << 10;

  private record Holder(Client client, long bytes) {}

  private final Clients clients;
  private final DataStats stats;
  private final TextSetting most =
      TextSetting.phrase("maxmemory-clients", "0", ClientEviction::normal);

  public ClientEviction(Clients clients, DataStats stats, Registry registry) {
    this.clients = clients;
    this.stats = stats;
    registry.setting(most);
  }

  private static String normal(String text) {
    if (text.matches("\\d{1,9}%")) {
      if (percent(text) > 100) {
        throw new IllegalArgumentException("percentage argument must be less or equal to 100");
      }
      return text;
    }
    try {
      long bytes = LongSetting.bytes(text);
      if (bytes < 0) {
        throw new NumberFormatException("negative");
      }
      return Long.toString(bytes);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("argument must be a memory or percent value", e);
    }
  }

  private static int percent(String text) {
    return Integer.parseInt(text.substring(0, text.length() - 1));
  }

  public void enforce(long maxmemory) {
    String text = most.value();
    long limit = text.endsWith("%") ? maxmemory / 100 * percent(text) : Long.parseLong(text);
    if (limit == 0) {
      return;
    }
    List<Holder> holders =
        clients.all().stream()
            .filter(client -> client.feed() == null && client.attachment(LinkRole.class) == null)
            .filter(client -> !client.isNoEvict())
            .map(client -> new Holder(client, bytes(client)))
            .sorted(Comparator.comparingLong(Holder::bytes).reversed())
            .toList();
    long excess = holders.stream().mapToLong(Holder::bytes).sum() - Math.max(limit, LEAST);
    for (Holder one : holders) {
      if (excess > 0) {
        log.warn(
            "client {} holds {} bytes: cut off by maxmemory-clients",
            one.client().transport().remote(),
            one.bytes());
        excess -= one.bytes();
        stats.evictedClients++;
        one.client().transport().close();
      }
    }
  }

  private static long bytes(Client client) {
    Transport transport = client.transport();
    DataSession session = DataSession.of(client);
    long queued = session.queue == null ? 0 : session.queuedBytes;
    return transport.outputBytes() + transport.queryBytes() + queued;
  }
}
