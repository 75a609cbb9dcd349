package io.sentinelha.it.bundled;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.SentinelWriter;
import io.sentinelha.it.DataServers;
import io.sentinelha.it.Product;
import io.sentinelha.it.bundled.MasterEventLog.MasterEvent;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Runs rounds of faults against a group with {@code sync-replicas 1} and four writers. It reports
 * lost writes, and masters that were marked as down although they answered.
 */
final class SyncFaultRunner implements AutoCloseable {

  private static final int DOWN_AFTER_MILLIS = 1_000;
  private static final long DOWN_AFTER_NANOS = DOWN_AFTER_MILLIS * 1_000_000L;

  /** Marking a server as down is a false alarm if it was silent for less than this. */
  private static final long LONGEST_SILENCE_NANOS = DOWN_AFTER_NANOS / 2;

  private static final int WRITERS = 4;
  private static final int STEADY_WRITES = 200;

  /** The faults of one round. All servers must be running again when it returns. */
  @FunctionalInterface
  interface Fault {
    void inject(ServerFaults strikes) throws IOException, InterruptedException;
  }

  /** The measurements of one round. */
  record Outcome(
      String round,
      List<ServerOutage> outages,
      long acknowledged,
      long unconfirmed,
      List<String> missing,
      long pauseMillis,
      long switches,
      List<MasterEvent> falseAlarms) {

    boolean isGood() {
      return missing.isEmpty() && falseAlarms.isEmpty();
    }

    /** A one-line summary. */
    String figures() {
      return "%s: %s; %d acknowledged, %d unconfirmed, %d missing, next one after %d ms, %d false alarms, %d switches"
          .formatted(
              round,
              outages,
              acknowledged,
              unconfirmed,
              missing.size(),
              pauseMillis,
              falseAlarms.size(),
              switches);
    }

    @Override
    public String toString() {
      List<String> first = missing.subList(0, Math.min(missing.size(), 5));
      return figures() + "; missing " + first + ", false alarms " + falseAlarms;
    }
  }

  private final ProcessGroup group;
  private final AvailabilityProbe pulses;
  private final MasterEventLog announcements;

  private SyncFaultRunner(ProcessGroup group) throws IOException {
    this.group = group;
    this.pulses = new AvailabilityProbe(group);
    this.announcements = new MasterEventLog(group);
  }

  /**
   * Starts a group.
   *
   * @param directives additional directives for every server
   */
  static SyncFaultRunner begin(Path directory, String... directives) throws IOException {
    List<String> all = new ArrayList<>(List.of("--sync-replicas", "1"));
    all.addAll(List.of(directives));
    List<List<String>> servers = DataServers.BUNDLED.commands(all.toArray(String[]::new));
    ProcessGroup group = ProcessGroup.start(Product.group(DOWN_AFTER_MILLIS, servers), directory);
    try {
      return new SyncFaultRunner(group);
    } catch (IOException e) {
      group.close();
      throw e;
    }
  }

  /** Sets {@code write-safety lossless} and waits until its guarantees hold. */
  void makeLossless() throws IOException {
    GroupWorkload.makeLossless(group);
    group.awaitHealthy(GroupWorkload.WAIT_MILLIS);
  }

  /** Injects one fault under writes, and waits until the group has been stable for a while. */
  Outcome round(String name, Random random, Fault fault) throws IOException, InterruptedException {
    flushAll();
    List<SentinelWriter> writers = GroupWorkload.writers(group, WRITERS, name);
    try {
      GroupWorkload.awaitWrites(writers, STEADY_WRITES);
      WriteAudit ledger = new WriteAudit(writers);
      ServerFaults strikes = new ServerFaults(group, announcements, ledger, random);
      long began = System.nanoTime();
      fault.inject(strikes);
      long healed = System.nanoTime();
      int master = group.awaitSettled(GroupWorkload.WAIT_MILLIS, () -> isStableSince(healed));
      writers.forEach(SentinelWriter::close);
      List<MasterEvent> received = announcements.since(began);
      return new Outcome(
          name,
          strikes.outages(),
          ledger.acknowledged(),
          ledger.unconfirmed(),
          ledger.missingOn(master),
          ledger.longestPauseMillis(began),
          received.stream().filter(MasterEvent::isSwitch).map(MasterEvent::port).distinct().count(),
          received.stream().filter(event -> isFalseAlarm(event, strikes.outages())).toList());
    } finally {
      writers.forEach(SentinelWriter::close);
    }
  }

  /** Deletes the keys of earlier rounds, which would only slow the checks down. */
  private void flushAll() throws IOException {
    try (RespClient client = group.serverAt(group.primary().port)) {
      client.call("FLUSHALL");
    }
  }

  /**
   * Whether two down-after periods have passed without an event; a false alarm would show by then.
   */
  private boolean isStableSince(long healed) {
    long lately = System.nanoTime() - 2 * DOWN_AFTER_NANOS;
    return lately > healed && announcements.since(lately).isEmpty();
  }

  private boolean isFalseAlarm(MasterEvent event, List<ServerOutage> outages) {
    if (event.isSwitch()) {
      return false;
    }
    long silence =
        pulses.longestSilenceNanos(event.port(), event.nanos() - DOWN_AFTER_NANOS, event.nanos());
    return silence < LONGEST_SILENCE_NANOS
        && outages.stream().noneMatch(outage -> restartedEmpty(outage, event));
  }

  /**
   * Whether the master restarted without its data and has not been elected again since. It is then
   * correct to replace it although it answers, because the replicas have more data.
   */
  private boolean restartedEmpty(ServerOutage outage, MasterEvent event) {
    return outage.ofMaster
        && outage.kind == ServerOutage.Kind.ENDED
        && outage.port == event.port()
        && announcements.since(outage.beganNanos).stream()
            .noneMatch(
                other ->
                    other.isSwitch()
                        && other.port() == outage.port
                        && other.nanos() < event.nanos());
  }

  @Override
  public void close() {
    announcements.close();
    pulses.close();
    group.close();
  }
}
