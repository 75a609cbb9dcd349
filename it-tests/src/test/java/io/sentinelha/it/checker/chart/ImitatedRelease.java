package io.sentinelha.it.checker.chart;

import io.sentinelha.it.checker.ParallelTasks;
import io.sentinelha.it.checker.RuleViolation;
import io.sentinelha.testkit.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A group's release and its supervisors. This class does what Helm and Kubernetes would do. */
final class ImitatedRelease implements AutoCloseable {

  static final String GROUP = "orders";

  private static final String SOURCE = "source.old.svc.cluster.local";

  final List<ImitatedPod> servers = new CopyOnWriteArrayList<>();
  final List<ImitatedPod> supervisors = new CopyOnWriteArrayList<>();

  /** Only a standby has one. */
  final List<ImitatedPod> proxies = new CopyOnWriteArrayList<>();

  private final Map<String, ImitatedPod> jobs = new ConcurrentHashMap<>();
  private final LifeSchedule schedule;
  private final PodNetwork network;
  private final ImitatedPod.Cluster cluster;
  private final Thread shutdownHook = new Thread(this::remove);
  private boolean leavesFirst;
  private volatile Optional<ChildProcess> source = Optional.empty();

  ImitatedRelease(LifeSchedule schedule, Path launcher, Path directory) throws IOException {
    this.schedule = schedule;
    network = new PodNetwork(directory);
    cluster = new ImitatedPod.Cluster(network, launcher, directory);
    Runtime.getRuntime().addShutdownHook(shutdownHook);
  }

  /** Renders the chart that belongs to the launcher, and starts what exists before the release. */
  void prepare() throws IOException {
    RenderedRelease group = render("shop", groupValues());
    leavesFirst = group.hasHook("pre-delete");
    RenderedRelease owner =
        schedule.isShared() ? render("platform", "replica.enabled=false") : group;
    for (int i = 0; i < schedule.supervisors(); i++) {
      supervisors.add(new ImitatedPod(cluster, owner, "sentinel", i));
    }
    for (int i = 0; i < LifeSchedule.PODS; i++) {
      servers.add(new ImitatedPod(cluster, group, "redis", i));
    }
    if (schedule.isShared()) {
      jobs.put("join", new ImitatedPod(cluster, group, "join", 0));
      jobs.put("leave", new ImitatedPod(cluster, group, "leave", 0));
    }
    if (schedule.kind() == LifeSchedule.Kind.STANDBY) {
      proxies.add(new ImitatedPod(cluster, group, "proxy", 0));
      List<String> command = new ArrayList<>(network.enter(network.addHost(SOURCE)));
      command.addAll(
          List.of(
              "redis-server",
              "--requirepass",
              ImitatedPod.SECRET,
              "--repl-diskless-sync-delay",
              "0"));
      network.publish(name -> true);
      source = Optional.of(ChildProcess.start(cluster.directory(), command));
    }
  }

  private RenderedRelease render(String namespace, String values) throws IOException {
    String common =
        "auth.existingSecret=any,auth.existingTokenSecret=any,auth.existingUsersSecret=any,sentinel.masterService.enabled=false,sentinel.replicaCount=%d,sentinel.quorum=%d,"
            .formatted(schedule.supervisors(), schedule.supervisors() / 2 + 1);
    Path chart = cluster.launcher().resolveSibling("../deploy/helm/sentinel-ha").normalize();
    return RenderedRelease.render(chart, namespace, common + values, cluster.directory());
  }

  private String groupValues() {
    String kind =
        switch (schedule.kind()) {
          case GUARDED -> "writeSafety=guarded";
          case STOCK_LOSSLESS -> "writeSafety=lossless,server=stock";
          case BUNDLED_LOSSLESS -> "writeSafety=lossless,commonConfiguration=replica-warm-up no";
          case STANDBY ->
              "standby.enabled=true,standby.auth.existingSecret=any,standby.source.server="
                  + SOURCE
                  + ":6379";
        };
    String external =
        IntStream.range(0, schedule.supervisors())
            .mapToObj(i -> "platform-sentinel-" + i + ".platform.svc.cluster.local")
            .collect(
                Collectors.joining(
                    ",",
                    ",sentinel.external.existingSecret=any,sentinel.external.leaveHook=true,sentinel.external.addresses={",
                    "}"));
    return "sentinel.masterSet=" + GROUP + "," + kind + (schedule.isShared() ? external : "");
  }

  /** Starts every pod that does not run, except one, and runs the Job. An upgrade does the same. */
  void install(Optional<ImitatedPod> late) throws IOException, InterruptedException {
    network.publish(name -> true);
    start(supervisors);
    // Pods that poll for a starting JVM would only cost CPU time.
    for (ImitatedPod pod : supervisors) {
      pod.awaitListening();
    }
    runJob("join");
    start(servers.stream().filter(pod -> !late.equals(Optional.of(pod))).toList());
    start(proxies);
  }

  private static void start(List<ImitatedPod> pods) throws IOException {
    for (ImitatedPod pod : pods) {
      if (!pod.isStarted()) {
        pod.start();
      }
    }
  }

  void uninstall(LifeSchedule.Ending ending)
      throws IOException, InterruptedException, ExecutionException {
    if (ending == LifeSchedule.Ending.UNINSTALL && leavesFirst) {
      runJob("leave");
    }
    // Helm deletes the Services before the pods.
    network.publish(name -> !name.contains(".shop."));
    proxies.forEach(ImitatedPod::kill);
    if (ending != LifeSchedule.Ending.FORCED_DELETION) {
      List<Callable<Boolean>> stops = new ArrayList<>();
      for (ImitatedPod pod : servers) {
        stops.add(() -> {
          pod.stop();
          return true;
        });
      }
      if (ending == LifeSchedule.Ending.UNINSTALL && !leavesFirst) {
        stops.add(() -> {
          runJob("leave");
          return true;
        });
      }
      ParallelTasks.run(stops, stops.size());
    }
    if (!schedule.isShared()) {
      supervisors.forEach(ImitatedPod::kill);
    }
    servers.forEach(ImitatedPod::kill);
  }

  void loseSupervisorVolumes() throws IOException {
    for (ImitatedPod pod : supervisors) {
      pod.loseVolume();
    }
  }

  private void runJob(String name) throws IOException, InterruptedException {
    ImitatedPod job = jobs.get(name);
    if (job != null && !job.runAsJob()) {
      throw new RuleViolation("the Job to " + name + " has failed: " + job.read("log"));
    }
  }

  private void remove() {
    Stream.of(supervisors, servers, proxies, jobs.values())
        .flatMap(Collection::stream)
        .forEach(ImitatedPod::kill);
    source.ifPresent(ChildProcess::close);
    try {
      network.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    Runtime.getRuntime().removeShutdownHook(shutdownHook);
    remove();
  }
}
