package io.sentinelha.server.keyspace;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.ByteText;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.command.ClientTracking;
import io.sentinelha.resp.command.TrackingOptions;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandObserver;
import io.sentinelha.resp.server.CommandRegistry;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.loop.MemoryShares;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.resp.server.spec.KeySpec;
import io.sentinelha.server.observe.InfoText;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends CLIENT TRACKING invalidation messages for keys that clients may have cached. As in Redis,
 * tracking ignores the database number.
 */
public final class TrackingInvalidations implements CommandObserver {

  private static final String CHANNEL = "__redis__:invalidate";

  private final CommandServer server;
  private final CommandExecution executor;
  private final LongSetting maxKeys =
      LongSetting.of("tracking-table-max-keys", 1_000_000, 0, Long.MAX_VALUE);

  /** A tracked key takes about 400 bytes, and all of them may take a sixteenth of the heap. */
  private final long fittingKeys = MemoryShares.ofProcess().heap() / 16 / 400;

  private final Set<ServerClient> trackers = new HashSet<>();
  private final Map<ServerClient, List<byte[]>> prefixes = new LinkedHashMap<>();

  /** Holds client IDs, so that closed clients can be garbage collected. */
  private final Map<Bytes, Set<Long>> readers = new LinkedHashMap<>();

  /** Sent after the command ends, so that a message never interrupts a reply. */
  private final Map<ServerClient, Set<Bytes>> pending = new LinkedHashMap<>();

  private long items;
  private boolean isFlushPending;

  /** A script that reads tracks both its declared keys (Redis 7.0) and the keys it read (7.2). */
  private boolean hasScriptRead;

  public TrackingInvalidations(
      CommandServer server, CommandExecution executor, CommandRegistry registry) {
    this.server = server;
    this.executor = executor;
    registry.setting(maxKeys);
    registry.endOfIteration(this::send);
    server.clients().onClose(this::update);
  }

  boolean isActive() {
    return !trackers.isEmpty();
  }

  public int clients() {
    return trackers.size();
  }

  public void info(InfoText line) {
    line.accept("tracking_total_keys", readers.size());
    line.accept("tracking_total_items", items);
    line.accept(
        "tracking_total_prefixes",
        prefixes.isEmpty()
            ? 0
            : prefixes.values().stream().flatMap(List::stream).map(Bytes::of).distinct().count());
  }

  /** Call when a client turns tracking on or off, or disconnects. */
  public void update(ServerClient client) {
    TrackingOptions options = TrackingOptions.of(client);
    boolean wasActive = isActive();
    trackers.remove(client);
    prefixes
        .getOrDefault(client, List.of())
        .forEach(prefix -> client.releaseNameMemory(prefix.length));
    prefixes.remove(client);
    if (options.on() && !client.isClosed()) {
      trackers.add(client);
      if (options.broadcast()) {
        prefixes.put(
            client,
            (options.prefixes().isEmpty() ? List.of("") : options.prefixes())
                .stream().map(ByteText::toBytes).toList());
      }
    }
    prefixes.getOrDefault(client, List.of()).forEach(prefix -> client.addNameMemory(prefix.length));
    if (isActive() && !wasActive) {
      server.dispatcher().observe(this);
    } else if (wasActive && !isActive()) {
      server.dispatcher().removeObserver(this);
      forgetReaders();
    }
  }

  @Override
  public void ended(ServerClient client, Command command, Args args, long nanos) {
    ServerClient caller =
        executor.running(); // For a script's command, the client that ran the script.
    boolean reads = command.isScript() ? hasScriptRead : command.has(CommandFlag.READONLY);
    hasScriptRead = !command.isScript() && executor.isInScript() && (reads || hasScriptRead);
    if (caller != null && reads && TrackingOptions.of(caller).tracksReads()) {
      remember(caller, command, args);
    }
    while (readers.size()
        > (maxKeys.value() > 0 ? Math.min(maxKeys.value(), fittingKeys) : fittingKeys)) {
      invalidateReaders(readers.keySet().iterator().next(), null);
    }
    if (!client.isInTransaction() && !server.isInTransaction()) {
      ClientTracking.ended(client, command);
    }
  }

  private void remember(ServerClient reader, Command command, Args args) {
    for (KeySpec spec : command.keys()) {
      for (int position :
          Objects.requireNonNullElse(spec.positions(command.name(), args), List.<Integer>of())) {
        if (readers.computeIfAbsent(args.value(position), k -> new HashSet<>()).add(reader.id())) {
          items++;
        }
      }
    }
  }

  void changed(byte[] key, @Nullable ServerClient writer) {
    if (!isActive()) {
      return;
    }
    Bytes name = Bytes.of(key);
    invalidateReaders(name, writer);
    prefixes.forEach((client, wanted) -> {
      if (wanted.stream().anyMatch(p -> startsWith(key, p))) {
        enqueue(client, name, writer);
      }
    });
  }

  /** Call when a database was flushed, swapped or reloaded. */
  void allChanged() {
    isFlushPending = isActive();
    forgetReaders();
  }

  private void forgetReaders() {
    readers.clear();
    items = 0;
  }

  private void invalidateReaders(Bytes key, @Nullable ServerClient writer) {
    for (long id : Objects.requireNonNullElse(readers.remove(key), Set.<Long>of())) {
      items--;
      ServerClient reader = server.clients().find(id);
      if (reader != null && !TrackingOptions.of(reader).broadcast()) {
        enqueue(reader, key, writer);
      }
    }
  }

  private void enqueue(ServerClient client, Bytes key, @Nullable ServerClient writer) {
    if (!client.equals(writer) || !TrackingOptions.of(client).noLoop()) {
      pending.computeIfAbsent(client, _ -> new LinkedHashSet<>()).add(key);
    }
  }

  public void send() {
    if ((pending.isEmpty() && !isFlushPending) || server.isInTransaction()) {
      return;
    }
    pending.forEach((client, keys) -> {
      if (TrackingOptions.of(client).broadcast()) {
        prefixes.getOrDefault(client, List.of()).forEach(prefix -> broadcast(client, prefix, keys));
      } else {
        keys.forEach(key -> message(client, reply -> reply.array(1).bulk(key)));
      }
    });
    pending.clear();
    if (isFlushPending) {
      isFlushPending = false;
      trackers.forEach(client -> message(client, ReplyBuffer::nil));
    }
  }

  private void broadcast(ServerClient client, byte[] prefix, Set<Bytes> changed) {
    List<Bytes> keys = changed.stream().filter(key -> startsWith(key.toArray(), prefix)).toList();
    if (!keys.isEmpty()) {
      message(client, reply -> keys.forEach(reply.array(keys.size())::bulk));
    }
  }

  private static boolean startsWith(byte[] key, byte[] prefix) {
    return prefix.length <= key.length
        && Arrays.equals(prefix, 0, prefix.length, key, 0, prefix.length);
  }

  private void message(ServerClient client, Consumer<ReplyBuffer> keys) {
    if (!trackers.contains(client)) {
      return;
    }
    long redirect = TrackingOptions.of(client).redirect();
    ServerClient target = redirect == 0 ? client : server.clients().find(redirect);
    ServerClient to = target == null ? client : target;
    boolean wasMuted = to.reply().mute(false);
    if (to.protocol() == 3 && target == null) {
      to.reply().push(2).bulk("tracking-redir-broken").integer(redirect);
    } else if (to.protocol() == 3) {
      keys.accept(to.reply().push(2).bulk("invalidate"));
    } else if (target != null && redirect != 0 && to.subscriptions() > 0) {
      keys.accept(to.reply().push(3).bulk("message").bulk(CHANNEL));
    }
    to.reply().mute(wasMuted);
    to.transport().scheduleFlush();
  }
}
