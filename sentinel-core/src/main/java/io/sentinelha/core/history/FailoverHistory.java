package io.sentinelha.core.history;

import static java.util.stream.Collectors.joining;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.history.migration.HistoryV1Upgrade;
import io.sentinelha.resp.file.BackgroundWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps the recent failover records in memory and in a file. A background thread renders and writes
 * them, so adding one never blocks. A reader renders pending records itself, and so sees all of
 * them unless many masters fail at once.
 */
public final class FailoverHistory implements AutoCloseable {

  /**
   * The size limits; the oldest records are dropped first.
   *
   * @param perMaster attempts per master
   * @param overall attempts of all masters
   * @param bytes the total size
   */
  public record Bounds(int perMaster, int overall, long bytes) {

    public static final Bounds DEFAULT = new Bounds(100, 1_000, 4L << 20);
  }

  private record PendingRecord(Account account, long offset, Optional<String> orderedBy) {}

  private static final Logger log = LoggerFactory.getLogger("sentinel");

  /** Leaves CPU and disk to the failover, and batches mass failures. */
  private static final long WRITE_DELAY_MILLIS = 500;

  /** Limited because readers run on threads that also serve other clients. */
  private static final int MAX_RENDERED_BY_READER = 20;

  private static final String ACCOUNTS = "accounts";

  /** Version 2 added the certainty of a loss; see {@link HistoryV1Upgrade}. */
  private static final int VERSION = 2;

  /** Re-elections have a further fifth of each limit, so that they push no failover out. */
  private static final int REELECTION_SHARE = 5;

  private final PendingOrders orders = new PendingOrders();
  private final HistoryFile file;
  private final LongSupplier offset;
  private final Bounds bounds;

  private final BackgroundWriter writer = new BackgroundWriter("failover-history", this::save);

  private final Map<String, PendingRecord> waiting = new LinkedHashMap<>();

  /**
   * Held for one record at a time, and taken before the monitor. Fair, so readers do not starve.
   */
  private final Lock rendering = new ReentrantLock(true);

  /** Oldest first; guarded by {@link #rendering}. */
  private final List<FailoverHistoryEntry> entries = new ArrayList<>();

  private boolean failing;

  /** {@code offset} supplies wall-clock time minus engine time, in milliseconds. */
  public FailoverHistory(HistoryFile file, LongSupplier offset, Bounds bounds) {
    this.file = file;
    this.offset = offset;
    this.bounds = bounds;
  }

  /** Loads the file and starts the writer thread. A damaged file is set aside. */
  public void start() {
    rendering.lock();
    try {
      Optional<byte[]> content = file.read();
      if (content.isPresent()) {
        load(content.get());
      }
    } catch (IOException | JacksonException e) {
      entries.clear();
      setAside(String.valueOf(e.getMessage())); // The next write would replace it.
    } finally {
      rendering.unlock();
    }
    writer.start();
  }

  private void load(byte[] content) throws IOException {
    JsonNode accounts = new JsonMapper().readTree(content).path(ACCOUNTS);
    if (!accounts.isArray()) {
      throw new IOException("the file has no list of failover records");
    }
    for (JsonNode account : accounts) {
      if (!(account instanceof ObjectNode object)) {
        throw new IOException("a failover record is not a JSON object");
      }
      entries.add(FailoverHistoryEntry.loaded(HistoryV1Upgrade.upgrade(object)));
    }
    trim();
  }

  private void setAside(String reason) {
    try {
      String name = file.setAside();
      log.atWarn()
          .addKeyValue("reason", reason.lines().findFirst().orElse(""))
          .addKeyValue("kept-as", name)
          .log("-failover-history-damaged");
    } catch (IOException e) {
      log.atWarn().addKeyValue("reason", e.getMessage()).log("-failover-history-damaged");
    }
  }

  /** Adds a record, replacing an earlier one of the same attempt. Does not block. */
  public synchronized void submit(Account account) {
    Optional<String> orderedBy =
        orders
            .take(account)
            .or(() ->
                Optional.ofNullable(waiting.get(account.id())).flatMap(PendingRecord::orderedBy));
    waiting.put(account.id(), new PendingRecord(account, offset.getAsLong(), orderedBy));
    writer.request(WRITE_DELAY_MILLIS);
  }

  /** Notes who asks for a change of this master. The result must be run if that is refused. */
  public Runnable expectOrder(String master, String who) {
    return orders.add(master, who);
  }

  /**
   * Completes a record from a peer's, if that peer started the attempt. Only it knows the cause of
   * a switchover, who ordered it, and why it chose the replica.
   *
   * @return whether the peer's record was the final one of the initiator
   */
  public boolean adopt(String id, String peerRecord) {
    Optional<JsonNode> initiators = ofInitiator(id, peerRecord);
    if (initiators.isEmpty()) {
      return false;
    }
    rendered(Integer.MAX_VALUE);
    rendering.lock();
    try {
      int at = lastOf(id);
      if (at >= 0) {
        entries.set(at, entries.get(at).completedBy(initiators.get()));
      }
    } finally {
      rendering.unlock();
    }
    writer.request(WRITE_DELAY_MILLIS);
    return !initiators.get().path("outcome").asString("").equals(FailoverHistoryEntry.UNDER_WAY);
  }

  private static Optional<JsonNode> ofInitiator(String id, String peerRecord) {
    try {
      JsonNode json = new JsonMapper().readTree(peerRecord);
      // A candidate that lost may have had another reason than the leader.
      boolean isInitiator =
          json.path("standing").asString("").equals("leader")
              || (json.path("standing").asString("").equals("candidate")
                  && json.path("outcome").asString("").equals("aborted")
                  && !json.path("leader").isString());
      return Optional.of(json).filter(_ -> isInitiator && json.path("id").asString("").equals(id));
    } catch (JacksonException e) {
      return Optional.empty(); // Not a record, such as the empty reply of a peer without one.
    }
  }

  /** Summaries of one master's last attempts, the newest first. */
  public List<Map<String, String>> list(String master, int count, boolean withReelections) {
    return of(master)
        .filter(entry -> withReelections || !entry.isReelection())
        .limit(count)
        .map(FailoverHistoryEntry::summary)
        .toList();
  }

  /** The same for all masters, each with its master. */
  public List<Map<String, String>> list(int count, boolean withReelections) {
    return newestFirst()
        .filter(entry -> withReelections || !entry.isReelection())
        .limit(count)
        .map(FailoverHistoryEntry::summaryWithMaster)
        .toList();
  }

  /**
   * One record as JSON, by its id or its epoch; without either, the newest, preferably no
   * re-election.
   */
  public Optional<String> json(String master, Optional<String> id) {
    return of(master)
        .filter(
            e -> id.isEmpty() || e.id().equals(id.get()) || e.id().equals(master + ":" + id.get()))
        .sorted(Comparator.comparing(entry -> id.isEmpty() && entry.isReelection()))
        .map(FailoverHistoryEntry::json)
        .findFirst();
  }

  private Stream<FailoverHistoryEntry> of(String master) {
    return newestFirst().filter(entry -> entry.master().equals(master));
  }

  private Stream<FailoverHistoryEntry> newestFirst() {
    List<FailoverHistoryEntry> all = new ArrayList<>(rendered(MAX_RENDERED_BY_READER));
    Collections.reverse(all);
    return all.stream();
  }

  /** Renders at most this many pending records, then returns all entries. */
  private List<FailoverHistoryEntry> rendered(int most) {
    int left = most;
    while (left > 0 && renderNext()) {
      left--;
    }
    rendering.lock();
    try {
      trim();
      return List.copyOf(entries);
    } finally {
      rendering.unlock();
    }
  }

  private boolean renderNext() {
    rendering.lock();
    try {
      Optional<PendingRecord> next = withdrawOldest();
      next.ifPresent(this::add);
      return next.isPresent();
    } finally {
      rendering.unlock();
    }
  }

  private synchronized Optional<PendingRecord> withdrawOldest() {
    return waiting.keySet().stream().findFirst().map(waiting::remove);
  }

  /** An updated attempt keeps its position. */
  private void add(PendingRecord pending) {
    Account account = pending.account();
    int at = lastOf(account.id());
    if (at >= 0 && entries.get(at).isLoaded()) {
      FailoverHistoryEntry old = entries.get(at);
      ObjectNode update = new FailoverRecordJson(pending.offset()).write(account);
      if (old.isContinuedBy(update)) {
        entries.set(at, old.continuedBy(update, pending.offset()).completedBy(old.tree()));
        return;
      }
      at = -1; // A different attempt in the same epoch.
    }
    long when = at >= 0 ? entries.get(at).offset() : pending.offset();
    ObjectNode json = new FailoverRecordJson(when).write(account);
    pending.orderedBy().ifPresent(who -> json.put(FailoverHistoryEntry.ORDERED_BY, who));
    FailoverHistoryEntry entry = FailoverHistoryEntry.of(json, when, Optional.empty());
    if (at >= 0) {
      entries.set(at, entry.completedBy(entries.get(at).tree()));
    } else {
      entries.add(entry);
    }
  }

  private int lastOf(String id) {
    int at = entries.size() - 1;
    while (at >= 0 && !entries.get(at).id().equals(id)) {
      at--;
    }
    return at;
  }

  private void trim() {
    trim(false, bounds);
    trim(
        true,
        new Bounds(
            bounds.perMaster() / REELECTION_SHARE,
            bounds.overall() / REELECTION_SHARE,
            bounds.bytes() / REELECTION_SHARE));
  }

  /** Keeps the newest records of one kind. */
  private void trim(boolean reelections, Bounds limits) {
    Map<String, Integer> counts = new HashMap<>();
    int count = 0;
    long bytes = 0;
    for (Iterator<FailoverHistoryEntry> older = entries.reversed().iterator(); older.hasNext(); ) {
      FailoverHistoryEntry entry = older.next();
      if (entry.isReelection() != reelections) {
        continue;
      }
      boolean isKept = counts.merge(entry.master(), 1, Integer::sum) <= limits.perMaster();
      count += isKept ? 1 : 0;
      bytes += isKept ? entry.json().length() : 0;
      if (!isKept || count > limits.overall() || bytes > limits.bytes()) {
        older.remove();
      }
    }
  }

  private void save() {
    try {
      file.write(content(rendered(Integer.MAX_VALUE)));
      if (failing) {
        failing = false;
        log.info("+failover-history-saved");
      }
    } catch (IOException e) {
      if (!failing) {
        failing = true;
        log.atWarn().addKeyValue("reason", e.getMessage()).log("-failover-history-not-saved");
      }
    }
  }

  private static byte[] content(List<FailoverHistoryEntry> all) {
    String head = "{\"version\":" + VERSION + ",\"" + ACCOUNTS + "\":[\n";
    return all.stream()
        .map(FailoverHistoryEntry::json)
        .collect(joining(",\n", head, "\n]}\n"))
        .getBytes(StandardCharsets.UTF_8);
  }

  /** Writes pending records and stops the thread. */
  @Override
  public void close() {
    writer.close();
  }

  /** When the attempt in a record began, as the lists show it. */
  public static String began(JsonNode record) {
    return FailoverHistoryEntry.began(record.path("timeline"));
  }
}
