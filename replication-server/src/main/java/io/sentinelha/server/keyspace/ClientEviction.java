package io.sentinelha.server.keyspace;

import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.config.TextSetting;
import io.sentinelha.resp.server.ClientRegistry;
import io.sentinelha.resp.server.CommandRegistry;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.server.observe.DataStats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Enforces {@code maxmemory-clients} by disconnecting the clients that use the most memory. */
public final class ClientEviction {
  private static final Logger log = LoggerFactory.getLogger(ClientEviction.class);

  /** As in Redis: with a lower limit no client could stay connected to raise it again. */
  private static final long MIN_LIMIT = 128 << 10;

  private final ClientRegistry clients;
  private final DataStats stats;
  private final TextSetting limitSetting =
      TextSetting.phrase("maxmemory-clients", "0", ClientEviction::normalize);

  private final LongSupplier maxmemory;

  /** The total of each client's last measurement. May include clients that have since closed. */
  private long sum;

  public ClientEviction(
      ClientRegistry clients, DataStats stats, LongSupplier maxmemory, CommandRegistry registry) {
    this.maxmemory = maxmemory;
    this.clients = clients;
    this.stats = stats;
    registry.setting(limitSetting).onChange(this::limitChanged);
  }

  private static String normalize(String text) {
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

  private void limitChanged() {
    clients.onGrowth(limitSetting.value().equals("0") ? null : this::recount);
    sum = Long.MAX_VALUE / 2; // Forces a full recount when the next client grows.
  }

  private void recount(ServerClient client) {
    DataSession session = DataSession.of(client);
    long bytes = bytes(client);
    sum += bytes - session.countedBytes;
    session.countedBytes = bytes;
    if (sum > limit()) {
      enforce();
    }
  }

  private long limit() {
    String text = limitSetting.value();
    long limit =
        text.endsWith("%") ? maxmemory.getAsLong() / 100 * percent(text) : Long.parseLong(text);
    return limit == 0 ? Long.MAX_VALUE : Math.max(limit, MIN_LIMIT);
  }

  /** Measures all clients and disconnects the largest until the total is within the limit. */
  public void enforce() {
    long limit = limit();
    if (limit == Long.MAX_VALUE) {
      return;
    }
    List<ServerClient> all = new ArrayList<>(clients.all());
    all.forEach(client -> DataSession.of(client).countedBytes = bytes(client));
    sum = all.stream().mapToLong(ClientEviction::counted).sum();
    if (sum > limit) {
      all.sort(Comparator.comparingLong(ClientEviction::counted).reversed());
    }
    for (int i = 0; sum > limit; i++) {
      evict(all.get(i));
    }
  }

  private void evict(ServerClient client) {
    log.warn(
        "disconnecting client {}, which uses {} bytes, because clients exceed maxmemory-clients",
        client.transport().remote(),
        counted(client));
    sum -= counted(client);
    DataSession.of(client).countedBytes = 0;
    DataSession.of(client).isEvicted = true;
    stats.evictedClients++;
    client.transport().close();
  }

  private static long counted(ServerClient client) {
    return DataSession.of(client).countedBytes;
  }

  private static long bytes(ServerClient client) {
    boolean isLink = client.replicaFeed() != null || client.attachment(LinkRole.class) != null;
    boolean isExempt = isLink || client.isNoEvict() || DataSession.of(client).isEvicted;
    return isExempt ? 0 : client.memoryBytes();
  }
}
