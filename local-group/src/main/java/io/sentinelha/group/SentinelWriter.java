package io.sentinelha.group;

import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.resp.net.Addresses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A test client that writes one key at a time to the current master, and records each
 * acknowledgement. After an error or an overdue reply it asks the supervisors again, and it
 * abandons the reply if the master has changed. It does not authenticate.
 */
public final class SentinelWriter implements AutoCloseable {

  public record Acknowledged(long sequence, long nanos, int port) {}

  private static final int OVERDUE_MILLIS = 20;
  private static final long POLL_NANOS = 2_000_000;
  private static final int CONNECT_MILLIS = 100;

  private static final int MGET_BATCH = 1_000;

  private final String prefix;
  private final Supplier<Optional<InetSocketAddress>> master;
  private final long pauseNanos;
  private final int overdueMillis;
  private final long retryNanos;
  private final List<Acknowledged> acknowledged = new ArrayList<>();
  private final Map<String, Long> errors = new ConcurrentHashMap<>();
  private final Thread thread;
  private volatile boolean stopped;

  /** Starts writing once every {@code pauseNanos}; 0 means at full speed. */
  public SentinelWriter(List<Integer> supervisors, String prefix, long pauseNanos) {
    this(supervisors, prefix, pauseNanos, OVERDUE_MILLIS);
  }

  /** As above; asks the supervisors again if a reply takes over {@code overdueMillis}. */
  public SentinelWriter(
      List<Integer> supervisors, String prefix, long pauseNanos, int overdueMillis) {
    this(
        askInTurn(supervisors.stream().map(SentinelWriter::loopback)),
        prefix,
        pauseNanos,
        overdueMillis,
        POLL_NANOS);
  }

  /** Starts writing to a group at a steady rate. */
  public SentinelWriter(LocalGroup<?> group, String prefix, Duration pause) {
    this(askInTurn(supervisorsOf(group)), prefix, pause.toNanos(), OVERDUE_MILLIS, POLL_NANOS);
  }

  /** As above, but retries only once every {@code retry}, so that an outage costs little CPU. */
  public SentinelWriter(LocalGroup<?> group, String prefix, Duration pause, Duration retry) {
    this(
        askInTurn(supervisorsOf(group)),
        prefix,
        pause.toNanos(),
        (int) retry.toMillis(),
        retry.toNanos());
  }

  private SentinelWriter(
      Supplier<Optional<InetSocketAddress>> master,
      String prefix,
      long pauseNanos,
      int overdueMillis,
      long retryNanos) {
    this.master = master;
    this.prefix = prefix;
    this.pauseNanos = pauseNanos;
    this.overdueMillis = overdueMillis;
    this.retryNanos = retryNanos;
    this.thread = new Thread(this::run, "writer");
    thread.start();
  }

  /** Starts writing at full speed to a proxy on this machine, and asks no supervisor. */
  public static SentinelWriter through(int proxyPort, String prefix) {
    return new SentinelWriter(
        () -> Optional.of(loopback(proxyPort)), prefix, 0, OVERDUE_MILLIS, POLL_NANOS);
  }

  /** Starts writing to one server, whatever its role, like a client that is partitioned with it. */
  public static SentinelWriter pinnedTo(Node server, String prefix, Duration pause) {
    InetSocketAddress address = new InetSocketAddress(server.host(), server.port());
    return new SentinelWriter(
        () -> Optional.of(address), prefix, pause.toNanos(), OVERDUE_MILLIS, pause.toNanos());
  }

  private static InetSocketAddress loopback(int port) {
    return new InetSocketAddress(Addresses.LOOPBACK, port);
  }

  private static Stream<InetSocketAddress> supervisorsOf(LocalGroup<?> group) {
    return group.supervisors().stream().map(n -> new InetSocketAddress(n.host(), n.port()));
  }

  private void run() {
    long sequence = 0;
    long due = System.nanoTime();
    Optional<InetSocketAddress> hint = Optional.empty();
    while (!stopped) {
      Optional<InetSocketAddress> target = hint.isPresent() ? hint : master.get();
      hint = Optional.empty();
      if (target.isEmpty()) {
        LockSupport.parkNanos(retryNanos);
        continue;
      }
      try (RespClient client = connect(target.get())) {
        while (!stopped && hint.isEmpty()) {
          client.send("SET", key(++sequence), Long.toString(sequence));
          hint = awaitReply(client, target.get(), sequence);
          // Catch up after a late wake-up, but not after a failover.
          due = Math.max(due + pauseNanos, System.nanoTime() - pauseNanos);
          LockSupport.parkNanos(due - System.nanoTime());
        }
      } catch (IOException e) {
        failed(String.valueOf(e.getMessage()));
        LockSupport.parkNanos(retryNanos); // Then look up the master again.
      }
    }
  }

  /** Waits for the reply. Returns the new master instead if it changes meanwhile. */
  private Optional<InetSocketAddress> awaitReply(
      RespClient client, InetSocketAddress at, long sequence) throws IOException {
    while (!stopped) {
      try {
        RespValue reply = client.receive(overdueMillis);
        if (!RespClient.text(reply).equals("OK")) {
          throw new IOException(RespClient.text(reply));
        }
        synchronized (acknowledged) {
          acknowledged.add(new Acknowledged(sequence, System.nanoTime(), client.port));
        }
        return Optional.empty();
      } catch (SocketTimeoutException e) {
        Optional<InetSocketAddress> named = master.get();
        if (named.isPresent() && !named.get().equals(at)) {
          failed("no answer");
          return named;
        }
      }
    }
    return Optional.empty();
  }

  private void failed(String how) {
    errors.merge(how, 1L, Long::sum);
  }

  private static Supplier<Optional<InetSocketAddress>> askInTurn(
      Stream<InetSocketAddress> supervisors) {
    List<InetSocketAddress> all = supervisors.toList();
    AtomicInteger turn = new AtomicInteger();
    return () -> ask(all.get(Math.floorMod(turn.incrementAndGet(), all.size())));
  }

  private static Optional<InetSocketAddress> ask(InetSocketAddress address) {
    try (RespClient supervisor = connect(address)) {
      List<String> arguments =
          RespClient.elements(
                  supervisor.call("SENTINEL", "get-master-addr-by-name", LocalGroup.NAME))
              .stream()
              .map(RespClient::text)
              .toList();
      return arguments.size() == 2
          ? Optional.of(new InetSocketAddress(arguments.get(0), Integer.parseInt(arguments.get(1))))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty(); // The next call asks another supervisor.
    }
  }

  private static RespClient connect(InetSocketAddress to) throws IOException {
    return new RespClient(to.getHostString(), to.getPort(), CONNECT_MILLIS);
  }

  public String key(long sequence) {
    return prefix + ":" + sequence;
  }

  /** Counts failed writes and connections by error message. */
  public Map<String, Long> errors() {
    return Map.copyOf(errors);
  }

  /** Counts the acknowledged writes. */
  public int count() {
    synchronized (acknowledged) {
      return acknowledged.size();
    }
  }

  public Optional<Acknowledged> latest() {
    synchronized (acknowledged) {
      return acknowledged.isEmpty() ? Optional.empty() : Optional.of(acknowledged.getLast());
    }
  }

  public List<Acknowledged> acknowledged() {
    synchronized (acknowledged) {
      return List.copyOf(acknowledged);
    }
  }

  /** Returns the first write that a different server acknowledged after the given time. */
  public Optional<Acknowledged> firstElsewhere(int port, long afterNanos) {
    synchronized (acknowledged) {
      int from = acknowledged.size();
      while (from > 0 && acknowledged.get(from - 1).nanos >= afterNanos) {
        from--;
      }
      return acknowledged.subList(from, acknowledged.size()).stream()
          .filter(a -> a.port != port)
          .findFirst();
    }
  }

  /** Returns the acknowledged writes that are missing on a server, in order. */
  public List<Acknowledged> missingOn(int port) throws IOException {
    return missingOn(LoopbackFiles.HOST, port);
  }

  public List<Acknowledged> missingOn(Node server) throws IOException {
    return missingOn(server.host(), server.port());
  }

  private List<Acknowledged> missingOn(String host, int port) throws IOException {
    try (RespClient client = new RespClient(host, port, 500)) {
      return missing(client, prefix, acknowledged());
    }
  }

  /** Returns the writes whose key, {@code prefix:sequence}, lacks its value on the server. */
  public static List<Acknowledged> missing(RespClient client, String prefix, List<Acknowledged> all)
      throws IOException {
    List<Acknowledged> missing = new ArrayList<>();
    for (int from = 0; from < all.size(); from += MGET_BATCH) {
      List<Acknowledged> part = all.subList(from, Math.min(all.size(), from + MGET_BATCH));
      List<String> arguments = new ArrayList<>(List.of("MGET"));
      part.forEach(write -> arguments.add(prefix + ":" + write.sequence));
      client.send(arguments.toArray(String[]::new));
      RespValue reply = client.receive(10_000);
      List<RespValue> values = RespClient.elements(reply);
      if (values.size() != part.size()) {
        throw new IOException(client.port + " rejected MGET: " + RespClient.text(reply));
      }
      for (int i = 0; i < part.size(); i++) {
        if (!RespClient.text(values.get(i)).equals(Long.toString(part.get(i).sequence))) {
          missing.add(part.get(i));
        }
      }
    }
    return missing;
  }

  @Override
  public void close() {
    stopped = true;
    try {
      thread.join(5_000);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The process is ending.
    }
  }
}
