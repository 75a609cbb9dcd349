package io.sentinelha.it.checker.chart;

import io.sentinelha.group.Await;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.NamespaceNetwork.Host;
import io.sentinelha.it.checker.Polling;
import io.sentinelha.it.checker.RuleViolation;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Runs a rendered pod's command, probe and stop hook with its variables and files. Directories take
 * the place of its mounts, and all passwords are the same.
 */
final class ImitatedPod {

  static final String SECRET = "0123456789abcdef0123456789abcdef";

  private static final int REPLY_MILLIS = 10_000;
  private static final int GRACE_SECONDS = 90;
  private static final Pattern MOUNT = Pattern.compile("(?<![\\w/])/(config|data|tokens|tmp)\\b");

  final String name;
  final String hostName;
  private final Host host;
  private final int port;
  private final Path directory;
  private final JsonNode containers;
  private final Map<String, String> files;
  private final List<String> prefix;
  private final Map<String, String> variables = new HashMap<>();
  private int earlierLogLength;
  private volatile Optional<Process> process = Optional.empty();

  /** What all pods of a run have in common. */
  record Cluster(PodNetwork network, Path launcher, Path directory) {}

  ImitatedPod(Cluster cluster, RenderedRelease release, String component, int ordinal)
      throws IOException {
    String prefixOfNames = release.namespace() + "-";
    String domain = "." + release.namespace() + ".svc.cluster.local";
    name = prefixOfNames + component + "-" + ordinal;
    hostName = name + domain;
    host =
        switch (component) {
          case "join", "leave" -> cluster.network.jobs;
          case "proxy" -> cluster.network.addHost(prefixOfNames + "link" + domain);
          default ->
              cluster.network.addHost(hostName, name + "." + prefixOfNames + "headless" + domain);
        };
    port = component.equals("sentinel") ? 26379 : 6379;
    directory = cluster.directory.resolve(name);
    containers = release.pod(component).path("containers");
    files = release.filesOf(release.pod(component));
    prefix = cluster.network.enter(host);
    for (String mount : List.of("config", "data", "tokens", "tmp")) {
      Files.createDirectories(directory.resolve(mount));
    }
    Files.writeString(directory.resolve("tokens/http-token"), SECRET);
    containers
        .get(0)
        .path("env")
        .forEach(entry -> variables.put(entry.path("name").asString(""), valueOf(entry)));
    variables.put("CONFIG_DIR", mounted("/config"));
    variables.put("DATA_DIR", mounted("/data"));
    variables.put("TMPDIR", mounted("/tmp"));
    variables.put("PATH", cluster.launcher.getParent() + ":" + System.getenv("PATH"));
  }

  private String valueOf(JsonNode variable) {
    if (variable.at("/valueFrom/secretKeyRef/key").asString("").equals("cluster-secret")) {
      return "cluster-" + SECRET;
    }
    return switch (variable.at("/valueFrom/fieldRef/fieldPath").asString("")) {
      case "metadata.name" -> name;
      case "status.podIP" -> host.inside();
      case "" ->
          variable
              .path("value")
              .asString(SECRET)
              .replace("$(POD)", name)
              .replace("$(OWN_NAME)", hostName);
      default -> "";
    };
  }

  private String mounted(String text) {
    return MOUNT.matcher(text).replaceAll(Matcher.quoteReplacement("" + directory) + "/$1");
  }

  void start() throws IOException {
    empty("tmp");
    earlierLogLength = read("log").length();
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(
          directory.resolve("config").resolve(file.getKey()),
          file.getKey().endsWith(".conf") ? mounted(file.getValue()) : file.getValue());
    }
    process = Optional.of(spawn(words(containers.get(0).path("command")), "log"));
  }

  boolean runAsJob() throws IOException, InterruptedException {
    start();
    return succeeds(process.orElseThrow());
  }

  void awaitListening() throws InterruptedException {
    Await.Condition answers =
        () -> {
          requireAlive();
          return call("PING") instanceof RespValue.SimpleString;
        };
    RuleViolation.require(
        Polling.until(Duration.ofSeconds(GRACE_SECONDS), answers), name + " does not listen");
  }

  void requireAlive() throws IOException {
    if (process.filter(running -> !running.isAlive()).isPresent()) {
      throw new RuleViolation(name + " has exited:\n" + read("log"));
    }
  }

  boolean isStarted() {
    return process.isPresent();
  }

  /** What the start script has logged, if it still waits for the supervisors. */
  Optional<String> waitingLog() throws IOException {
    return read("tmp/start").isEmpty()
        ? Optional.empty()
        : Optional.of(read("log").substring(earlierLogLength));
  }

  boolean listens() {
    try {
      call("PING");
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  boolean passesProbe() throws IOException, InterruptedException {
    // Without a server, the probe only fails, except that it asks for a waiting bundled one.
    if (!listens() && (containers.size() == 1 || waitingLog().isEmpty())) {
      return false;
    }
    return succeeds(spawn(words(lastContainer().at("/readinessProbe/exec/command")), "probes"));
  }

  boolean exec(String... command) throws IOException, InterruptedException {
    return succeeds(spawn(List.of(command), "log"));
  }

  /** As in Kubernetes, the signal follows the hook whether or not that succeeds. */
  void stop() throws IOException, InterruptedException {
    if (process.isPresent()) {
      succeeds(spawn(words(lastContainer().at("/lifecycle/preStop/exec/command")), "log"));
      process.get().destroy();
      succeeds(process.get());
      process = Optional.empty();
    }
  }

  void kill() {
    process.ifPresent(ImitatedPod::kill);
    process = Optional.empty();
  }

  private static void kill(Process running) {
    List<ProcessHandle> children = running.descendants().toList();
    running.destroyForcibly().onExit().join();
    children.forEach(ProcessHandle::destroyForcibly);
  }

  void loseVolume() throws IOException {
    kill();
    empty("data");
  }

  /** The text of a file below the pod's directory; empty if there is none. */
  String read(String file) throws IOException {
    Path path = directory.resolve(file);
    return Files.exists(path) ? Files.readString(path, StandardCharsets.ISO_8859_1) : "";
  }

  RespClient connect() throws IOException {
    return RespClient.open(host.outside(), port, REPLY_MILLIS, Optional.of(SECRET));
  }

  RespValue call(String... command) throws IOException {
    try (RespClient client = connect()) {
      client.send(command);
      return client.receive(REPLY_MILLIS);
    }
  }

  /** Beside the bundled server, a second container has the probe and the hook. */
  private JsonNode lastContainer() {
    return containers.get(containers.size() - 1);
  }

  private static List<String> words(JsonNode command) {
    List<String> words = new ArrayList<>();
    command.forEach(word -> words.add(word.asString("")));
    return words;
  }

  private Process spawn(List<String> command, String log) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
                Stream.concat(prefix.stream(), command.stream().map(this::mounted)).toList())
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve(log).toFile()));
    builder.environment().putAll(variables);
    Process started = builder.start();
    started.getOutputStream().close();
    return started;
  }

  private static boolean succeeds(Process running) throws InterruptedException {
    if (!running.waitFor(GRACE_SECONDS, TimeUnit.SECONDS)) {
      kill(running);
    }
    return running.exitValue() == 0;
  }

  private void empty(String mount) throws IOException {
    CheckedCommand.run(directory, "find", mount, "-mindepth", "1", "-delete");
  }

  @Override
  public String toString() {
    return name;
  }
}
