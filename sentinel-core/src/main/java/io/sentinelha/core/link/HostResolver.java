package io.sentinelha.core.link;

import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.IpLiteral;
import io.sentinelha.resp.net.Addresses;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves host names with the system resolver on background threads. If DNS is slow or a name does
 * not resolve, it falls back on the last known address: an outage cannot be told from a deleted
 * record, and neither says anything about the server.
 *
 * <p>Of several addresses, a name has one at a time, which clients are given too. It is the first
 * that accepts a connection, and it stays until it fails while another one accepts. A loopback
 * address stays only while no other accepts, because clients on other machines cannot use it.
 */
final class HostResolver implements AutoCloseable {

  interface Resolver {
    List<String> find(String name) throws UnknownHostException;
  }

  /** Finds the first of these addresses that accepts a connection. It blocks. */
  interface Prober {
    Optional<String> accepting(List<String> addresses, int port);
  }

  private static final Logger log = LoggerFactory.getLogger(HostResolver.class);

  /** Enough for one group while DNS hangs, without starting a thread for each name. */
  private static final int MAX_THREADS = 8;

  /** How long an answer is cached, so that reconnect loops do not flood DNS. */
  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final long FALLBACK_MILLIS = 250;

  /** Allows one retransmission of a SYN. */
  private static final int PROBE_MILLIS = 1_500;

  /** Above this count unresolved names are evicted, because peers can send arbitrary names. */
  private static final int MAX_NAMES = 10_000;

  private final Resolver resolver;
  private final Prober prober;
  private final Consumer<Event.LookedUp> listener;
  private final ExecutorService threads;

  /** Apart from the lookups, because probes of dead machines go on for as long as an outage. */
  private final ExecutorService probes =
      Executors.newFixedThreadPool(2, new DefaultThreadFactory("addresses", true));

  private final Map<String, Name> names = new HashMap<>();

  private static final class Name {
    private Optional<String> address = Optional.empty();
    private CompletableFuture<Optional<String>> answer = new CompletableFuture<>();
    private long answeredAt;
    private boolean isAsked;
    private long askedAt;
    private boolean hasFailed;
    private String reason = "";
    private List<String> all = List.of();

    /** The port of the last connection attempt; 0 before the first. */
    private int port;

    /** Whether the address is known to be the server's, and not just the first in DNS. */
    private boolean isConfirmed;

    private boolean isProbed;
  }

  /**
   * @param remembered the last known address of each name
   * @param listener receives every result, and each change of address
   */
  HostResolver(
      Resolver resolver,
      Prober prober,
      Map<String, String> remembered,
      Consumer<Event.LookedUp> listener) {
    this.resolver = resolver;
    this.prober = prober;
    this.listener = listener;
    this.threads =
        Executors.newFixedThreadPool(MAX_THREADS, new DefaultThreadFactory("names", true));
    remembered.forEach((host, address) -> {
      name(host).address = Optional.of(address);
      name(host).isConfirmed = true;
    });
  }

  /** Takes the supervisor's directives {@code bind} and {@code bind-source-addr}. */
  static Resolver bySystem(List<String> bind, Optional<String> source) {
    return name -> {
      List<InetAddress> all = Addresses.of(name, bind);
      if (source.isPresent()) {
        all = Addresses.reachableFrom(Addresses.local(source.get()), all);
      }
      return all.stream().map(HostResolver::plain).distinct().toList();
    };
  }

  static Optional<String> byConnecting(List<String> addresses, int port) {
    List<InetAddress> all =
        addresses.stream().map(NetUtil::createInetAddressFromIpAddressString).toList();
    return Addresses.accepting(all, port, PROBE_MILLIS).map(HostResolver::plain);
  }

  /** The canonical form of an IP address, without its interface. */
  static String plain(InetAddress address) {
    String text = address.getHostAddress(); // IPv6 is uncompressed, and may end in %eth0.
    int zone = text.indexOf('%');
    String digits = zone < 0 ? text : text.substring(0, zone);
    return IpLiteral.canonical(digits).orElse(digits);
  }

  private Name name(String text) {
    if (names.size() >= MAX_NAMES) {
      names.values().removeIf(name -> name.address.isEmpty() && !name.isAsked);
    }
    return names.computeIfAbsent(text, t -> new Name());
  }

  /** The address to which to connect. */
  CompletionStage<Optional<String>> find(Endpoint target) {
    if (HostName.isName(target.host())) {
      synchronized (names) {
        name(target.host()).port = target.port();
      }
    }
    return find(target.host());
  }

  /** A connection to the host's address was opened. */
  void reached(String host) {
    synchronized (names) {
      Optional.ofNullable(names.get(host)).ifPresent(name -> name.isConfirmed = true);
    }
  }

  /**
   * A connection could not be opened, so the name's other addresses are tried in the background. A
   * name of several machines stays with its server, or a replica would take a dead master's place.
   */
  void missed(Endpoint target) {
    synchronized (names) {
      Name name = names.get(target.host());
      if (name == null
          || name.isProbed
          || name.all.size() < 2
          || (name.isConfirmed && !HostName.isOneMachine(name.all))) {
        return;
      }
      name.isProbed = true;
      List<String> order =
          Stream.concat(name.address.stream(), name.all.stream()).distinct().toList();
      try {
        probes.execute(() -> probe(target, name, order));
      } catch (RejectedExecutionException e) {
        name.isProbed = false; // Shutting down.
      }
    }
  }

  private void probe(Endpoint target, Name name, List<String> order) {
    String current = order.get(0);
    // A server that starts between two attempts would seem to accept only the second address.
    Optional<String> other =
        prober
            .accepting(order, target.port())
            .filter(at -> !at.equals(current))
            .flatMap(any -> prober.accepting(order, target.port()))
            .filter(at -> !at.equals(current));
    synchronized (names) {
      name.isProbed = false;
      if (other.filter(name.all::contains).isPresent()) {
        name.address = other;
        name.answeredAt -= FRESH_NANOS; // The cached answer has the former address.
        report(target.host(), name);
      }
    }
  }

  /** The caller holds the lock, so that the listener gets a name's changes in order. */
  private void report(String host, Name name) {
    listener.accept(
        new Event.LookedUp(host, name.address.filter(any -> !name.hasFailed), name.all));
  }

  /** Resolves a host; empty if that fails. With a known address it waits at most 250 ms. */
  CompletionStage<Optional<String>> find(String host) {
    if (!HostName.isName(host)) {
      return CompletableFuture.completedFuture(Optional.of(host));
    }
    CompletableFuture<Optional<String>> answer;
    Optional<String> remembered;
    synchronized (names) {
      Name name = name(host);
      boolean isFresh = name.answer.isDone() && System.nanoTime() - name.answeredAt < FRESH_NANOS;
      if (!isFresh && !name.isAsked) {
        name.isAsked = true;
        name.askedAt = System.nanoTime();
        name.answer = new CompletableFuture<>();
        ask(host, name);
      }
      answer = name.answer;
      remembered = name.address;
    }
    return remembered.isEmpty()
        ? answer
        : answer.copy().completeOnTimeout(remembered, FALLBACK_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** The last known address of each name. */
  Map<String, String> addresses() {
    Map<String, String> all = new HashMap<>();
    synchronized (names) {
      names.forEach((host, name) -> name.address.ifPresent(address -> all.put(host, address)));
    }
    return all;
  }

  /** The same for one host; empty for an IP address. */
  Optional<String> addressOf(String host) {
    synchronized (names) {
      return Optional.ofNullable(names.get(host)).flatMap(name -> name.address);
    }
  }

  /** The reason for each name whose last lookup failed, or whose lookup hangs. */
  Map<String, String> failures() {
    Map<String, String> all = new HashMap<>();
    synchronized (names) {
      names.forEach((host, name) -> {
        if (name.hasFailed) {
          all.put(host, name.reason);
        } else if (name.isAsked && System.nanoTime() - name.askedAt > FRESH_NANOS) {
          all.put(host, "DNS does not answer");
        }
      });
    }
    return all;
  }

  /** Resolves a name and reports the result to the listener, even if it is cached. */
  void resolveAndReport(String host) {
    find(host)
        .thenRun(() -> {
          synchronized (names) {
            report(host, name(host));
          }
        });
  }

  private void ask(String host, Name name) {
    try {
      threads.execute(() -> answer(host, name));
    } catch (RejectedExecutionException e) {
      name.answer.complete(name.address); // Shutting down.
    }
  }

  private void answer(String host, Name name) {
    List<String> found = List.of();
    String reason = "no address";
    try {
      found = resolver.find(host);
    } catch (UnknownHostException | RuntimeException e) { // The future must always complete.
      reason = String.valueOf(e.getMessage());
    }
    Optional<String> choice = chooseAgain(name, found);
    CompletableFuture<Optional<String>> waiting;
    Optional<String> address;
    boolean isFirstFailure;
    synchronized (names) {
      if (!found.isEmpty()) {
        name.all = found;
        if (name.address.filter(found::contains).isEmpty()) {
          name.address = Optional.of(choice.orElse(found.get(0)));
          name.isConfirmed = false;
        } else if (choice.isPresent()) {
          name.address = choice;
        }
      }
      isFirstFailure = found.isEmpty() && !name.hasFailed;
      name.hasFailed = found.isEmpty();
      name.reason = reason;
      name.isAsked = false;
      name.answeredAt = System.nanoTime();
      address = name.address;
      waiting = name.answer;
      report(host, name);
    }
    if (isFirstFailure) {
      log.atWarn()
          .addKeyValue("name", host)
          .addKeyValue("reason", reason)
          .addKeyValue("instead", address.orElse("nothing"))
          .log("a host name cannot be looked up");
    }
    waiting.complete(address);
  }

  /** Probes before a new address is reported, so that clients are not given a dead one first. */
  private Optional<String> chooseAgain(Name name, List<String> found) {
    int port;
    Optional<String> kept;
    synchronized (names) {
      port = name.port;
      kept = name.address.filter(found::contains);
    }
    boolean isMakeshift =
        kept.filter(IpLiteral::isLoopback).isPresent() && !IpLiteral.isLoopback(found.getFirst());
    if (found.size() < 2 || (kept.isPresent() && !isMakeshift)) {
      return Optional.empty();
    }
    return port == 0 ? Optional.of(found.getFirst()) : prober.accepting(found, port);
  }

  @Override
  public void close() {
    threads.shutdownNow();
    probes.shutdownNow();
  }
}
