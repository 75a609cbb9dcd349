package io.sentinelha.server.keyspace;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.ByteText;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.Reply;
import io.sentinelha.resp.command.ClientTracking;
import io.sentinelha.resp.command.Tracking;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.server.Client;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandObserver;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.Registry;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.resp.server.spec.KeySpec;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends CLIENT TRACKING invalidation messages for keys that clients may have cached. As in Redis,
 * tracking ignores the database number.
 */
public final class Invalidations implements CommandObserver {

  private static final String CHANNEL = "__redis__:invalidate";

  private final CommandServer server;
  private final Execution executor;
  private final LongSetting mostKeys =
      LongSetting.of("tracking-table-max-keys", 1_000_000, 0, Long.MAX_VALUE);
  private final Set<Client> trackers = new HashSet<>();
  private final Map<Client, List<byte[]>> prefixes = new LinkedHashMap<>();

  /** Holds client IDs, so that closed clients can be garbage collected. */
  private final Map<Bytes, Set<Long>> readers = new LinkedHashMap<>();

  /** Sent after the command ends, so that a message never interrupts a reply. */
  private final Map<Client, Set<Bytes>> due = new LinkedHashMap<>();

  private long items;
  private boolean isAllDue;

  /** A script that reads tracks both its declared keys (Redis 7.0) and the keys it read (7.2). */
  private boolean hasScriptRead;

  public Invalidations(CommandServer server, Execution executor, Registry registry) {
    this.server = server;
    this.executor = executor;
    registry.setting(mostKeys);
    registry.endOfTurn(this::send);
    server.clients().onClose(this::update);
  }

  boolean isActive() {
    return !trackers.isEmpty();
  }

  public int clients() {
    return trackers.size();
  }

  public void info(BiConsumer<String, Object> line) {
    line.accept("tracking_total_keys", readers.size());
    line.accept("tracking_total_items", items);
    line.accept(
        "tracking_total_prefixes",
        prefixes.values().stream().flatMap(List::stream).map(Bytes::of).distinct().count());
  }

  /** Call when a client turns tracking on or off, or disconnects. */
  public void update(Client client) {
    Tracking wish = Tracking.of(client);
    boolean wasActive = isActive();
    trackers.remove(client);
    prefixes.getOrDefault(client, List.of()).forEach(prefix -> client.forgotten(prefix.length));
    prefixes.remove(client);
    if (wish.on() && !client.isClosed()) {
      trackers.add(client);
      if (wish.broadcast()) {
        prefixes.put(
            client,
            (wish.prefixes().isEmpty() ? List.of("") : wish.prefixes())
                .stream().map(ByteText::toBytes).toList());
      }
    }
    prefixes.getOrDefault(client, List.of()).forEach(prefix -> client.remembered(prefix.length));
    if (isActive() && !wasActive) {
      server.dispatcher().observe(this);
    } else if (wasActive && !isActive()) {
      server.dispatcher().ignore(this);
      forgetReaders();
    }
  }

  @Override
  public void ended(Client client, Command command, Args args, long nanos) {
    Client caller = executor.running(); // For a script's command, the client that ran the script.
    boolean reads = command.isScript() ? hasScriptRead : command.has(CommandFlag.READONLY);
    hasScriptRead = !command.isScript() && executor.isInScript() && (reads || hasScriptRead);
    if (caller != null && reads && Tracking.of(caller).remembersReads()) {
      remember(caller, command, args);
    }
    while (mostKeys.value() > 0 && readers.size() > mostKeys.value()) {
      tellReaders(readers.keySet().iterator().next(), null);
    }
    if (!client.isInTransaction() && !server.isInTransaction()) {
      ClientTracking.ended(client, command);
    }
  }

  private void remember(Client reader, Command command, Args args) {
    for (KeySpec spec : command.keys()) {
      for (int position :
          Objects.requireNonNullElse(spec.positions(command.name(), args), List.<Integer>of())) {
        if (readers.computeIfAbsent(args.value(position), k -> new HashSet<>()).add(reader.id())) {
          items++;
        }
      }
    }
  }

  void changed(byte[] key, @Nullable Client writer) {
    if (!isActive()) {
      return;
    }
    Bytes name = Bytes.of(key);
    tellReaders(name, writer);
    prefixes.forEach(
        (client, wanted) -> {
          if (wanted.stream().anyMatch(p -> startsWith(key, p))) {
            tell(client, name, writer);
          }
        });
  }

  /** Call when a database was flushed, swapped or reloaded. */
  void allChanged() {
    isAllDue = isActive();
    forgetReaders();
  }

  private void forgetReaders() {
    readers.clear();
    items = 0;
  }

  private void tellReaders(Bytes key, @Nullable Client writer) {
    for (long id : Objects.requireNonNullElse(readers.remove(key), Set.<Long>of())) {
      items--;
      Client reader = server.clients().find(id);
      if (reader != null && !Tracking.of(reader).broadcast()) {
        tell(reader, key, writer);
      }
    }
  }

  private void tell(Client client, Bytes key, @Nullable Client writer) {
    if (!client.equals(writer) || !Tracking.of(client).noLoop()) {
      due.computeIfAbsent(client, unused -> new LinkedHashSet<>()).add(key);
    }
  }

  public void send() {
    if ((due.isEmpty() && !isAllDue) || server.isInTransaction()) {
      return;
    }
    due.forEach(
        (client, keys) -> {
          if (Tracking.of(client).broadcast()) {
            prefixes
                .getOrDefault(client, List.of())
                .forEach(prefix -> broadcast(client, prefix, keys));
          } else {
            keys.forEach(key -> message(client, reply -> reply.array(1).bulk(key)));
          }
        });
    due.clear();
    if (isAllDue) {
      isAllDue = false;
      trackers.forEach(client -> message(client, Reply::nil));
    }
  }

  private void broadcast(Client client, byte[] prefix, Set<Bytes> changed) {
    List<Bytes> keys = changed.stream().filter(key -> startsWith(key.toArray(), prefix)).toList();
    if (!keys.isEmpty()) {
      message(client, reply -> keys.forEach(reply.array(keys.size())::bulk));
    }
  }

  private static boolean startsWith(byte[] key, byte[] prefix) {
    return prefix.length <= key.length
        && Arrays.equals(prefix, 0, prefix.length, key, 0, prefix.length);
  }

  private void message(Client client, Consumer<Reply> keys) {
    if (!trackers.contains(client)) {
      return;
    }
    long redirect = Tracking.of(client).redirect();
    Client target = redirect == 0 ? client : server.clients().find(redirect);
    Client to = target == null ? client : target;
    boolean wasMuted = to.reply().mute(false);
    if (to.protocol() == 3 && target == null) {
      to.reply().push(2).bulk("tracking-redir-broken").integer(redirect);
    } else if (to.protocol() == 3) {
      keys.accept(to.reply().push(2).bulk("invalidate"));
    } else if (target != null && redirect != 0 && to.subscriptions() > 0) {
      keys.accept(to.reply().push(3).bulk("message").bulk(CHANNEL));
    }
    to.reply().mute(wasMuted);
    to.transport().wake();
  }
}
