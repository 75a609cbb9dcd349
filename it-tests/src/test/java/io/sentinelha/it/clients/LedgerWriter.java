package io.sentinelha.it.clients;

import io.sentinelha.it.Query;
import io.sentinelha.it.clients.LedgerLibrary.Shape;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes a few times a second through one library, and records how each call has ended. */
final class LedgerWriter implements AutoCloseable {

  private static final int PAUSE_MILLIS = 400;
  private static final Pattern TOKEN = Pattern.compile("\\bw\\d+[ab]\\b");

  /** The error is empty if the call has returned normally. */
  private record Call(String fault, String error) {}

  /** What the calls during one kind of fault have come to. */
  static final class Tally {
    private final Set<String> errors = new TreeSet<>();
    private final List<Integer> lost = new ArrayList<>();
    private int calls;
    private int failed;
    private int repeated;
    private int partial;

    /** The calls that have returned normally, and whose tokens are missing. */
    List<Integer> lost() {
      return lost;
    }

    @Override
    public String toString() {
      return "%d calls, %d failed, %d lost, %d repeated, %d partial %s"
          .formatted(calls, failed, lost.size(), repeated, partial, errors);
    }
  }

  final String name;
  private final Shape shape;
  private final SentinelClient client;
  private final List<Call> calls = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private Future<?> writing = new CompletableFuture<>();

  private volatile String fault = "start";
  private volatile boolean paused;
  private volatile int begun;
  private volatile long begunNanos;
  private volatile int lastAcknowledged = -1;

  LedgerWriter(LedgerLibrary library, Shape shape, ClientSetup setup, boolean proxied)
      throws IOException {
    this.name = (library + (proxied ? "-proxy-" : "-sentinel-") + shape).toLowerCase(Locale.ROOT);
    this.shape = shape;
    this.client = library.connect(setup, proxied);
  }

  void start() {
    writing = thread.scheduleWithFixedDelay(this::write, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Laravel gives its lists this prefix. */
  private String key() {
    return "queues:" + name;
  }

  void setPaused(boolean wanted) {
    paused = wanted;
  }

  private void write() {
    if (paused) {
      return;
    }
    int id = calls.size();
    begunNanos = System.nanoTime();
    begun = id + 1;
    String error = "";
    try {
      client.write(key(), "w" + id);
    } catch (IOException e) {
      error = String.valueOf(e.getMessage());
    }
    calls.add(new Call(fault, error));
    if (error.isEmpty()) {
      lastAcknowledged = id;
    }
  }

  /** The calls that end from now on are attributed to this fault. */
  void during(String nextFault) {
    fault = nextFault;
  }

  /** The id of the next call. */
  int next() {
    return begun;
  }

  boolean isCalling() {
    return begun > calls.size();
  }

  boolean hasBeenCallingFor(int millis) {
    return isCalling() && System.nanoTime() - begunNanos > millis * 1_000_000L;
  }

  boolean hasEnded(int id) {
    return calls.size() > id;
  }

  /** Whether this call or a later one has returned normally; otherwise throws the last error. */
  boolean hasWrittenSince(int id) throws IOException {
    if (writing.isDone()) {
      try {
        writing.get();
      } catch (Exception e) {
        throw new AssertionError(name + " has ended", e);
      }
    }
    if (lastAcknowledged < id && !calls.isEmpty()) {
      throw new IOException("the last call: " + calls.getLast());
    }
    return lastAcknowledged >= id;
  }

  /** Compares the calls so far with the tokens on the master, by fault. */
  Map<String, Tally> audit(int master) throws IOException {
    List<Call> ended = List.copyOf(calls);
    Map<String, Integer> copies = tokensOn(master);
    Map<String, Tally> tallies = new LinkedHashMap<>();
    for (int id = 0; id < ended.size(); id++) {
      Call call = ended.get(id);
      int first = copies.getOrDefault("w" + id + "a", 0);
      int second =
          shape == Shape.PLAIN || shape == Shape.SESSION
              ? first
              : copies.getOrDefault("w" + id + "b", 0);
      Tally tally = tallies.computeIfAbsent(call.fault(), any -> new Tally());
      tally.calls++;
      tally.repeated += Math.max(first, second) > 1 ? 1 : 0;
      tally.partial += first != second ? 1 : 0;
      if (!call.error().isEmpty()) {
        tally.failed++;
        String text = call.error().replaceAll("\\b([a-z]+\\.){2,}", "").replaceAll("\\d+", "N");
        tally.errors.add(text.substring(0, Math.min(text.length(), 90)));
      } else if (first == 0 || second == 0) {
        tally.lost.add(id);
      }
    }
    return tallies;
  }

  private Map<String, Integer> tokensOn(int master) throws IOException {
    return tokensOn(master, key(), shape);
  }

  /** How often the master has each token. */
  static Map<String, Integer> tokensOn(int master, String key, Shape shape) throws IOException {
    Map<String, Integer> copies = new HashMap<>();
    var reply =
        shape == Shape.SESSION
            ? Query.call(master, "KEYS", key + ":*")
            : Query.call(master, "LRANGE", key, "0", "-1");
    for (var element : RespClient.elements(reply)) {
      Matcher token = TOKEN.matcher(RespClient.text(element));
      if (token.find()) {
        copies.merge(token.group(), 1, Integer::sum);
      }
    }
    return copies;
  }

  @Override
  public void close() throws IOException {
    thread.shutdownNow();
    client.close();
  }
}
