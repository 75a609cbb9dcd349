package io.sentinelha.it.checker.standby;

import static io.sentinelha.it.checker.RuleViolation.require;
import static io.sentinelha.it.checker.standby.SiteConfigs.NAME;

import io.sentinelha.group.Ports;
import io.sentinelha.group.ScratchDirectory;
import io.sentinelha.it.checker.RuleViolation;
import io.sentinelha.it.checker.standby.StandbySchedule.SiteServer;
import io.sentinelha.it.checker.standby.StandbySchedule.SourceTrait;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** The processes of one site. It has a proxy only once it is linked to the other site. */
final class CheckedSite implements AutoCloseable {

  final SiteShape shape;
  final SiteConfigs configs;
  final Path directory;
  final List<SiteProcess> nodes = new ArrayList<>();
  final List<SiteProcess> supervisors = new ArrayList<>();
  final SiteProcess proxy;

  CheckedSite(String name, SiteShape shape, Path launcher, Path parent) throws IOException {
    this.shape = shape;
    directory = Files.createDirectories(parent.resolve(name));
    Optional<TestAuthority> certificate = Optional.empty();
    Optional<SSLContext> tls = Optional.empty();
    if (shape.has(SourceTrait.TLS)) {
      try {
        certificate = Optional.of(TestAuthority.loopback(directory, "localhost"));
        tls = Optional.of(certificate.get().context(certificate.get()));
      } catch (GeneralSecurityException e) {
        throw new IOException(e);
      }
    }
    configs = new SiteConfigs(shape, certificate, Ports.free(1).get(0));
    for (int i = 0; i < shape.nodes(); i++) {
      nodes.add(
          new SiteProcess(
              directory.resolve(name + "-node" + i), shape.server().command(launcher), tls));
    }
    SiteServer sentinel =
        shape.server() == SiteServer.BUNDLED ? SiteServer.REDIS_7 : shape.server();
    for (int i = 0; i < shape.supervisors(); i++) {
      Path home = directory.resolve(name + "-supervisor" + i);
      supervisors.add(
          shape.isSentinelHa()
              ? new SiteProcess(home, List.of(launcher.toString(), "run"), tls)
              : new SiteProcess(home, sentinel.command(launcher), tls, "--sentinel"));
    }
    proxy =
        new SiteProcess(
            directory.resolve(name + "-proxy"),
            List.of(launcher.toString(), "proxy"),
            Optional.empty());
    configs.writeProfile(profile(), ports(shape.isAlone() ? nodes : supervisors));
  }

  Path profile() {
    return directory.resolve("profile");
  }

  static List<Integer> ports(List<SiteProcess> processes) {
    return processes.stream().map(process -> process.port).toList();
  }

  /** Gives the nodes and supervisors new files, and no data. */
  void install() throws IOException {
    for (SiteProcess process : Stream.concat(nodes.stream(), supervisors.stream()).toList()) {
      new ScratchDirectory(process.home).close();
      Files.createDirectories(process.home);
      if (nodes.contains(process)) {
        configs.writeNode(process, nodes.get(0));
      } else {
        configs.writeSupervisor(process, nodes.get(0));
      }
    }
  }

  /** Lets the replicas attach first, so that the supervisors find them in their first INFO. */
  void startNew() throws IOException, InterruptedException {
    start(nodes);
    Eventually.holds(() -> requireReplicasOf(nodes.get(0)));
    startWatchers();
  }

  /** Starts the supervisors last, so that the order of the starts causes no failover. */
  void start() throws IOException, InterruptedException {
    start(nodes);
    startWatchers();
  }

  static void start(List<SiteProcess> processes) throws IOException, InterruptedException {
    for (SiteProcess process : processes) {
      process.start();
    }
    for (SiteProcess process : processes) {
      process.awaitReady();
    }
  }

  /** Starts the supervisors and the proxy. A stall of the machine must not suspend failovers. */
  void startWatchers() throws IOException, InterruptedException {
    start(supervisors);
    if (shape.isSentinelHa() || shape.server() != SiteServer.REDIS_6) {
      for (SiteProcess supervisor : supervisors) {
        supervisor.call("SENTINEL DEBUG tilt-period 1 tilt-trigger 60000");
      }
    }
    if (shape.isSentinelHa()) {
      // The first one loads many classes, which on a busy machine outlasts a command's timeout.
      supervisors.get(0).call("SENTINEL STATUS");
    }
    if (Files.exists(proxy.file())) {
      proxy.start();
    }
  }

  /** Stops the master before its replicas, which thus get all of its writes. */
  void stop() throws IOException, InterruptedException {
    SiteProcess master = master();
    proxy.stop();
    for (SiteProcess supervisor : supervisors) {
      supervisor.stop();
    }
    master.stop();
    for (SiteProcess node : nodes) {
      node.stop();
    }
  }

  /** Restarts the site with a changed line in the file of each node. */
  void restartWith(String beginning, String rest) throws IOException, InterruptedException {
    stop();
    for (SiteProcess node : nodes) {
      node.configure(beginning, rest);
    }
    start();
  }

  /** The master or the head, as the first supervisor names it. */
  SiteProcess master() throws IOException {
    return shape.isAlone() ? nodes.get(0) : masterAt(supervisors.get(0));
  }

  private SiteProcess masterAt(SiteProcess supervisor) throws IOException {
    int port =
        Integer.parseInt(
            SiteProcess.texts(supervisor.call("SENTINEL GET-MASTER-ADDR-BY-NAME " + NAME)).get(1));
    return nodes.stream()
        .filter(node -> node.port == port)
        .findAny()
        .orElseThrow(
            () -> new RuleViolation(supervisor + " names a foreign master at port " + port));
  }

  List<SiteProcess> replicas() throws IOException {
    SiteProcess master = master();
    return nodes.stream().filter(node -> node != master).toList();
  }

  /** Waits until all replicas work, and each supervisor knows this site and nothing else. */
  void awaitHealthy() throws InterruptedException {
    Eventually.holds(() -> {
      SiteProcess master = master();
      requireReplicasOf(master);
      for (SiteProcess supervisor : supervisors) {
        String flags = RespClient.toMap(supervisor.call("SENTINEL MASTER " + NAME)).get("flags");
        require(
            masterAt(supervisor) == master && "master".equals(flags),
            supervisor + " does not take " + master + " for a healthy master: " + flags);
        requireListed(supervisor, "SENTINELS", supervisors.size() - 1);
        requireListed(supervisor, "REPLICAS", nodes.size() - 1);
      }
    });
  }

  /** Waits until the first supervisor has the INFO of a node that has restarted. */
  void awaitSeen(SiteProcess node) throws IOException, InterruptedException {
    String runId = node.info("run_id");
    SiteProcess supervisor = supervisors.get(0);
    Eventually.holds(() -> {
      List<RespValue> entries =
          new ArrayList<>(RespClient.elements(supervisor.call("SENTINEL REPLICAS " + NAME)));
      entries.add(supervisor.call("SENTINEL MASTER " + NAME));
      require(
          entries.stream().anyMatch(entry -> RespClient.toMap(entry).containsValue(runId)),
          supervisor + " does not see " + node);
    });
  }

  private void requireReplicasOf(SiteProcess master) throws IOException {
    for (SiteProcess node : nodes) {
      require(
          node == master
              || (node.info("master_link_status").equals("up")
                  && node.info("master_port").equals("" + master.port)
                  && node.info("master_replid").equals(master.info("master_replid"))),
          node + " does not replicate from " + master);
    }
  }

  private static void requireListed(SiteProcess supervisor, String kind, int count)
      throws IOException {
    List<Map<String, String>> entries =
        RespClient.elements(supervisor.call("SENTINEL " + kind + " " + NAME)).stream()
            .map(RespClient::toMap)
            .toList();
    require(
        entries.size() == count && entries.stream().allMatch(CheckedSite::isWorking),
        "%s should list %d working %s: %s".formatted(supervisor, count, kind, entries));
  }

  private static boolean isWorking(Map<String, String> entry) {
    return entry.getOrDefault("flags", "").matches("slave|sentinel")
        && entry.getOrDefault("master-link-status", "ok").equals("ok");
  }

  /** A field of SENTINEL STANDBY STATUS. */
  String standbyStatus(String field) throws IOException {
    return RespClient.toMap(supervisors.get(0).call("SENTINEL STANDBY STATUS " + NAME))
        .getOrDefault(field, "");
  }

  SiteFindings findings() throws IOException {
    return SiteFindings.parse(supervisors.get(0).text("SENTINEL STATUS"));
  }

  long fullSyncsServed() throws IOException {
    long count = 0;
    for (SiteProcess node : nodes) {
      count += Long.parseLong(node.info("sync_full"));
    }
    return count;
  }

  long countInNodeLogs(String text) throws IOException {
    long count = 0;
    for (SiteProcess node : nodes) {
      count += node.log().lines().filter(line -> line.contains(text)).count();
    }
    return count;
  }

  List<String> nodeFiles() throws IOException {
    List<String> texts = new ArrayList<>();
    for (SiteProcess node : nodes) {
      texts.add(Files.readString(node.file()));
    }
    return texts;
  }

  /** Kills every process, as a power cut does. The site can be started again. */
  @Override
  public void close() {
    supervisors.forEach(SiteProcess::close);
    proxy.close();
    nodes.forEach(SiteProcess::close);
  }
}
