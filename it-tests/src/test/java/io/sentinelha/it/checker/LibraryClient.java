package io.sentinelha.it.checker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.sentinelha.it.checker.OperationHistory.Append;
import io.sentinelha.it.checker.OperationHistory.AppendOutcome;
import io.sentinelha.testkit.ChildProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Appends with a client library, through its Sentinel support and each proxy in turn.
 *
 * <p>The library runs as a program in a supervisor's namespace, and shares its partitions. The
 * arguments are the CA file, the master's name and the supervisors. For each line {@code ROUTE KEY
 * VALUE}, the program sends one RPUSH and prints the list's length or an error.
 */
final class LibraryClient implements AutoCloseable {

  /** The route to the master that the supervisors name. Any other route is a proxy's address. */
  static final String SENTINEL = "sentinel";

  private final String name;
  private final CheckerRun run;
  private final Process process;
  private final Thread driver = new Thread(this::appendUntilClosed);
  private final List<String> routes = new ArrayList<>(List.of(SENTINEL));
  private final Map<String, Long> lastSuccess = new ConcurrentHashMap<>();
  private final AtomicInteger successes = new AtomicInteger();

  private LibraryClient(
      String name, List<String> program, CheckerRun run, GroupProcess beside, Path authority)
      throws IOException {
    this.name = name;
    this.run = run;
    run.group().proxies().forEach(proxy -> routes.add(proxy.endpoint()));
    List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", beside.namespace()));
    command.addAll(program);
    command.add(authority.toString());
    command.add(NamespaceGroup.NAME);
    command.add(
        run.group().supervisors().stream().map(GroupProcess::endpoint).collect(joining(",")));
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(authority.resolveSibling(name + ".out").toFile());
    // OpenSSL would otherwise parse all of the system's CA certificates for each connection.
    builder.environment().put("SSL_CERT_FILE", authority.toString());
    process = builder.start();
    driver.start();
  }

  static LibraryClient lettuce(CheckerRun run, GroupProcess beside, Path authority)
      throws IOException {
    List<String> options =
        List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData");
    List<String> program = ChildProcess.javaCommand(options, LettuceAppender.class);
    return new LibraryClient("Lettuce", program, run, beside, authority);
  }

  static LibraryClient redisPy(CheckerRun run, GroupProcess beside, Path authority, Path checkout)
      throws IOException {
    Path script = checkout.resolve("it-tests/src/test/resources/checker/appender.py");
    return new LibraryClient(
        "redis-py", List.of("/usr/bin/python3", script.toString()), run, beside, authority);
  }

  private void appendUntilClosed() {
    try (Writer requests = process.outputWriter(UTF_8);
        BufferedReader replies = process.inputReader(UTF_8)) {
      while (true) {
        for (String route : routes) {
          append(route, requests, replies);
          ClientWorkload.pace(run.spec().deployment().clientInterval());
        }
      }
    } catch (IOException e) {
      // The program has ended. Unless close() ended it, awaitEveryRoute() reports that.
    }
  }

  private void append(String route, Writer requests, BufferedReader replies) throws IOException {
    OperationLog log = run.log();
    String key = log.currentKey();
    long value = log.nextValue();
    AppendOutcome outcome = AppendOutcome.INDETERMINATE;
    long length = 0;
    long start = log.now();
    try {
      requests.append(route + " " + key + " " + value + "\n").flush();
      String reply = replies.readLine();
      if (reply == null) {
        throw new IOException(name + " has exited");
      } else if (reply.matches("\\d+")) {
        length = Long.parseLong(reply);
        lastSuccess.put(route, start);
        successes.incrementAndGet();
        outcome = outcomeOfSuccess(run.spec().implementation(), route);
      } else if (!ListClient.outcomeOf(reply.split(" ")[0]).mayTakeEffect()) {
        // Not READONLY, which counts promotions by server: the server is unknown here.
        outcome = AppendOutcome.REFUSED;
      }
    } finally {
      log.add(new Append(name + " via " + route, key, value, start, log.now(), outcome, length));
    }
  }

  static AppendOutcome outcomeOfSuccess(Implementation implementation, String route) {
    return route.equals(SENTINEL) && implementation.onlyProxiesConfirm()
        ? AppendOutcome.INDETERMINATE
        : AppendOutcome.ACKNOWLEDGED;
  }

  /** Waits until an append that began after the given time has succeeded on every route. */
  void awaitEveryRoute(long since) throws InterruptedException {
    for (String route : routes) {
      CheckerRun.requireInTime(
          () -> lastSuccess.getOrDefault(route, -1L) >= since,
          name + " cannot write via " + route + " (see " + name + ".out)");
    }
  }

  String summary() {
    return name + ": " + successes + " successful writes";
  }

  /** Returns when every append is logged. */
  @Override
  public void close() {
    process.destroyForcibly();
    try {
      driver.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
