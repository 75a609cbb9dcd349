package io.sentinelha.it.checker.chart;

import io.sentinelha.it.checker.RuleViolation;
import io.sentinelha.it.checker.chart.LifeSchedule.Part;
import io.sentinelha.it.checker.chart.LifeSchedule.Round;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/** Takes a release through its schedule, and throws a {@link RuleViolation} at the first fault. */
final class LifeRun {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final long PROBE_MILLIS = 1_500;
  private static final int WRITES = 20;
  private static final String KEY = "numbers";

  private final LifeSchedule schedule;
  private final ImitatedRelease release;
  private final Consumer<String> timeline;
  private final List<String> acknowledged = new ArrayList<>();
  private final Map<ImitatedPod, Long> recordedEpochs = new HashMap<>();
  private int sent;

  private interface Condition {
    boolean holds() throws IOException, InterruptedException;
  }

  LifeRun(LifeSchedule schedule, ImitatedRelease release, Consumer<String> timeline) {
    this.schedule = schedule;
    this.release = release;
    this.timeline = timeline;
  }

  /** Returns the number of acknowledged writes. */
  int execute() throws IOException, InterruptedException, ExecutionException {
    release.prepare();
    release.install(Optional.empty());
    awaitReady();
    for (ImitatedPod proxy : release.proxies) {
      await(
          "the group follows its source",
          () -> proxy.exec("bash", "/config/standby.sh", "follow", "--yes"));
    }
    write();
    for (Round round : schedule.rounds()) {
      timeline.accept(round.toString());
      reinstall(round, live(round));
      awaitReady();
      requireData();
      write();
    }
    return acknowledged.size();
  }

  private Map<Part, ImitatedPod> live(Round round) throws IOException, InterruptedException {
    switchTo(release.servers.get(round.master()));
    if (round.amnesia() == LifeSchedule.Amnesia.WHILE_RUNNING) {
      release.loseSupervisorVolumes();
      release.install(Optional.empty());
      awaitReady();
    }
    ImitatedPod master = master();
    // The first pod wins by default, so it is the one to be away.
    List<ImitatedPod> replicas = release.servers.stream().filter(pod -> pod != master).toList();
    if (round.isReplicaAway()) {
      if (schedule.kind() == LifeSchedule.Kind.STOCK_LOSSLESS) {
        // With writes after its last probe, the group would rightly wait for an operator.
        await("the running pods have the writes on disk", this::areWritesStored);
        await("the replica has noted its position", replicas.get(0)::passesProbe);
      }
      replicas.get(0).kill();
    }
    write();
    awaitReady();
    return Map.of(
        Part.MASTER, master, Part.REPLICA, replicas.get(1), Part.OTHER_REPLICA, replicas.get(0));
  }

  private void reinstall(Round round, Map<Part, ImitatedPod> parts)
      throws IOException, InterruptedException, ExecutionException {
    timeline.accept("uninstall, with the parts " + parts);
    release.uninstall(round.ending());
    for (Part part : round.lostVolumes()) {
      Objects.requireNonNull(parts.get(part)).loseVolume();
      recordedEpochs.remove(parts.get(part));
    }
    if (round.amnesia() == LifeSchedule.Amnesia.WHILE_UNINSTALLED) {
      release.loseSupervisorVolumes();
    }
    timeline.accept("install");
    Optional<ImitatedPod> late = round.late().map(parts::get);
    release.install(late);
    if (late.isPresent()) {
      awaitDecisionWithout(late.get());
      late.get().start();
    }
  }

  /** Waits until the other pods are ready, or are in the same state at two probes in a row. */
  private void awaitDecisionWithout(ImitatedPod late) throws InterruptedException {
    Map<ImitatedPod, String> states = new HashMap<>();
    await(
        "the group has decided without " + late,
        () -> {
          if (probe()) {
            return true;
          }
          boolean isAwaited = isTakenForAlive(late);
          boolean isSettled = true;
          for (ImitatedPod pod : started()) {
            String state = isAwaited ? "" : stateOf(pod);
            isSettled &= state.equals(states.put(pod, state)) && !state.isEmpty();
          }
          return isSettled;
        });
  }

  /** Empty while the pod has neither an answer nor a server. */
  private static String stateOf(ImitatedPod pod) throws IOException {
    if (!pod.listens()) {
      return pod.waitingLog().orElse("");
    }
    Map<String, String> info = RespClient.info(pod.call("INFO", "replication"));
    return info.get("role") + " " + info.get("master_host") + " " + info.get("master_link_status");
  }

  private boolean isTakenForAlive(ImitatedPod pod) throws IOException {
    List<RespValue> nodes = new ArrayList<>();
    for (ImitatedPod supervisor : release.supervisors) {
      nodes.add(supervisor.call("SENTINEL", "MASTER", ImitatedRelease.GROUP));
      nodes.addAll(
          RespClient.elements(supervisor.call("SENTINEL", "REPLICAS", ImitatedRelease.GROUP)));
    }
    return nodes.stream()
        .map(RespClient::toMap)
        .filter(node -> node.getOrDefault("ip", "").startsWith(pod.name))
        .anyMatch(node -> !node.getOrDefault("flags", "").contains("s_down"));
  }

  private void switchTo(ImitatedPod pod) throws InterruptedException {
    await(
        pod.name + " is the master",
        () -> {
          ImitatedPod supervisor = release.supervisors.get(0);
          for (RespValue replica :
              RespClient.elements(supervisor.call("SENTINEL", "REPLICAS", ImitatedRelease.GROUP))) {
            String host = RespClient.toMap(replica).getOrDefault("ip", "");
            if (host.startsWith(pod.name)) {
              supervisor.call("SENTINEL", "SWITCHOVER", ImitatedRelease.GROUP, "TO", host, "6379");
            }
          }
          return master() == pod;
        });
    awaitReady();
  }

  private ImitatedPod master() throws IOException {
    RespValue reply =
        release
            .supervisors
            .get(0)
            .call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", ImitatedRelease.GROUP);
    String host = RespClient.elements(reply).stream().map(RespClient::text).findFirst().orElse("");
    return release.servers.stream()
        .filter(pod -> host.startsWith(pod.name))
        .findAny()
        .orElseThrow(() -> new IOException("the supervisor names no pod as the master: " + reply));
  }

  /** All writes go to one key, so that the number of keys does not show which pod has most. */
  private void write() throws InterruptedException {
    int wanted = acknowledged.size() + WRITES;
    await(
        "the group takes writes",
        () -> {
          try (RespClient client =
              (release.proxies.isEmpty() ? master() : release.proxies.get(0)).connect()) {
            while (acknowledged.size() < wanted) {
              String number = Integer.toString(++sent);
              if (!(client.call("RPUSH", KEY, number) instanceof RespValue.Int)) {
                return false;
              }
              acknowledged.add(number);
            }
          }
          return true;
        });
    await("the running pods have the writes on disk", this::areWritesStored);
  }

  private boolean areWritesStored() throws IOException {
    for (ImitatedPod pod : started()) {
      Map<String, String> info = RespClient.info(pod.call("INFO", "persistence"));
      if (missingOn(pod) > 0
          || "1".equals(info.get("aof_rewrite_in_progress"))
          || "1".equals(info.get("aof_rewrite_scheduled"))) {
        return false;
      }
    }
    return true;
  }

  private void requireData() throws IOException {
    ImitatedPod master = master();
    long lost = missingOn(master);
    RuleViolation.require(
        lost == 0,
        "the master %s has lost %d of %d writes".formatted(master.name, lost, acknowledged.size()));
    if (schedule.kind() == LifeSchedule.Kind.STANDBY) {
      String role = RespClient.info(master.call("INFO", "replication")).get("role");
      RuleViolation.require("slave".equals(role), "the standby has become a primary");
    }
  }

  private long missingOn(ImitatedPod pod) throws IOException {
    RespValue reply = pod.call("LRANGE", KEY, "0", "-1");
    if (!(reply instanceof RespValue.Array)) {
      throw new IOException(pod.name + " answers " + reply);
    }
    List<String> stored = RespClient.elements(reply).stream().map(RespClient::text).toList();
    return acknowledged.stream().filter(number -> !stored.contains(number)).count();
  }

  private List<ImitatedPod> started() {
    return release.servers.stream().filter(ImitatedPod::isStarted).toList();
  }

  private void awaitReady() throws InterruptedException {
    await("the pods are ready", this::probe);
  }

  private boolean probe() throws IOException, InterruptedException {
    for (ImitatedPod pod : release.supervisors) {
      pod.requireAlive();
    }
    boolean areReady = true;
    for (ImitatedPod pod : started()) {
      pod.requireAlive();
      areReady &= pod.passesProbe();
      long epoch = Long.parseLong("0" + pod.read("data/last-master").split(" ", 2)[0]);
      long before = recordedEpochs.getOrDefault(pod, 0L);
      RuleViolation.require(
          epoch >= before,
          "%s has lowered its record from epoch %d to %d".formatted(pod.name, before, epoch));
      recordedEpochs.put(pod, epoch);
    }
    return areReady;
  }

  private void await(String what, Condition condition) throws InterruptedException {
    long start = System.nanoTime();
    String error = "";
    while (System.nanoTime() - start < TIMEOUT.toNanos()) {
      try {
        if (condition.holds()) {
          timeline.accept(what);
          return;
        }
      } catch (IOException e) {
        error = ": " + e.getMessage();
      }
      Thread.sleep(PROBE_MILLIS);
    }
    throw new RuleViolation("gave up waiting until " + what + error);
  }
}
