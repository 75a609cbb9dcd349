package io.sentinelha.it.contract;

import static io.sentinelha.it.Waits.until;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Query;
import io.sentinelha.testkit.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * A single supervisor with its own master and two replicas. Tests send it messages from fake peers,
 * which then affect no other supervisor.
 */
final class LoneSupervisor implements AutoCloseable {

  static final String ID_A = "a".repeat(40);
  static final String ID_B = "b".repeat(40);
  static final String ID_C = "c".repeat(40);

  private static final int WAIT_MILLIS = 30_000;

  /** The reply to a request and the events that it caused. */
  record Outcome(String reply, List<String> events) {}

  final ProcessGroup group;
  final ComparedSupervisor side;
  private final int master;
  private final int replica;
  private final String id;
  private RawClient wire;
  private EventCollector events;

  private LoneSupervisor(ProcessGroup group, String kind) throws IOException {
    this.group = group;
    ServerProcess supervisor = group.supervisors().get(0);
    this.master = group.servers().get(0).port;
    this.replica = group.servers().get(1).port;
    this.id = ComparedSupervisor.idOf(supervisor);
    ReplyMasking masking =
        new ReplyMasking()
            .with(id, "my id")
            .with(Integer.toString(supervisor.port), "my port")
            .with(Integer.toString(master), "port 1")
            .with(Integer.toString(replica), "port 2")
            .with(Integer.toString(group.servers().get(2).port), "port 3");
    for (int i = 0; i < group.servers().size(); i++) {
      masking.with(
          String.valueOf(Query.info(group.servers().get(i).port).get("run_id")),
          "run id " + (i + 1));
    }
    this.side = new ComparedSupervisor(kind, supervisor, masking);
    side.forbidTilt();
    this.wire = side.open();
    this.events = new EventCollector(side);
  }

  static LoneSupervisor start(String kind, List<String> command, Path directory)
      throws IOException {
    ProcessGroup group = ComparedSupervisor.group(directory.resolve(kind), List.of(command));
    try {
      return new LoneSupervisor(group, kind);
    } catch (IOException | RuntimeException e) {
      group.close();
      throw e;
    }
  }

  /**
   * Sends a request and collects its events.
   *
   * @param step with {@code {P}} for the port of the first primary, {@code {R}} for a replica's and
   *     {@code {ME}} for the supervisor's id
   */
  Outcome take(String step) throws IOException {
    String reply = side.ask(wire, fill(step));
    return new Outcome(reply, inOrder(events.take()));
  }

  /** Publishes a hello message on the initial master. */
  void publishAtMaster(String message) throws IOException {
    try (RawClient data = new RawClient(master)) {
      data.callInline("publish __sentinel__:hello " + fill(message));
    }
  }

  /** Waits for an event, and returns it with the events before and directly after it. */
  List<String> takeWith(String awaited) throws IOException {
    List<String> received = new ArrayList<>(events.await(awaited));
    received.addAll(events.take());
    return inOrder(received);
  }

  /** Waits until the masked reply to a request contains the text. */
  void awaitReply(String step, String text) {
    Await.until(step + " gives " + text, WAIT_MILLIS, () -> side.ask(wire, step).contains(text));
  }

  /**
   * Waits until redis-sentinel's {@code s_down} flag for a killed master is stable. It measures
   * from the last reply until it tries to reconnect, and from that attempt afterwards, so it may
   * clear the flag once.
   */
  void awaitStablyDown() {
    until(
        side.kind() + " has a PING unanswered for longer than down-after",
        () -> isStablyDown(Query.master(side.port())));
  }

  private static boolean isStablyDown(Map<String, String> master) {
    long unanswered = Long.parseLong(master.getOrDefault("last-ping-sent", ""));
    return master.getOrDefault("flags", "").contains("s_down")
        && unanswered > Long.parseLong(master.getOrDefault("down-after-milliseconds", ""));
  }

  EventCollector events() {
    return events;
  }

  /** Kills the supervisor and restarts it from its configuration file. */
  void restartSupervisor() throws IOException, InterruptedException {
    wire.close();
    events.close();
    side.supervisor().kill();
    side.supervisor().restart();
    Await.ready(side.port());
    side.forbidTilt();
    wire = side.open();
    events = new EventCollector(side);
    events.take(); // Discards a late +monitor event.
  }

  /**
   * Moves {@code +new-epoch} to the front. Sentinel HA publishes it only after the epoch is on
   * disk, and so later than redis-sentinel.
   */
  private static List<String> inOrder(List<String> received) {
    return received.stream()
        .sorted(Comparator.comparing((String event) -> !event.startsWith("+new-epoch")))
        .toList();
  }

  private String fill(String step) {
    return step.replace("{P}", Integer.toString(master))
        .replace("{R}", Integer.toString(replica))
        .replace("{ME}", id)
        .replace("{A}", ID_A)
        .replace("{B}", ID_B)
        .replace("{C}", ID_C);
  }

  @Override
  public void close() throws IOException {
    wire.close();
    events.close();
    group.close();
  }
}
