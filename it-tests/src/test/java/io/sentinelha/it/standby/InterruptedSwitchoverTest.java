package io.sentinelha.it.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Resources;
import io.sentinelha.it.Standalone;
import io.sentinelha.it.Waits;
import io.sentinelha.testkit.ChildProcess;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Kills {@code standby switchover} at each step. Its requests pass through relays, which kill it
 * when they see the step's request, so no timing decides where it ends.
 */
final class InterruptedSwitchoverTest {

  private static final int KILLED = 137;

  /** The command is killed when it has sent the n-th request of a kind. */
  private enum Step {
    PROXIES_HELD("HOLD", 1),
    REPLICA_STOPPED("min-replicas-to-write\r\n\\$7", 1),
    MASTER_STOPPED("min-replicas-to-write\r\n\\$7", 2),
    STOP_SAVED("REWRITE", 2),
    STOP_REQUESTED("ROLE.*stopped", 1),
    /** The request is dropped. */
    BEFORE_PROMOTION("ROLE.*primary", 1),
    PROMOTION_REQUESTED("ROLE.*primary", 1);

    private final String request;
    private final int occurrence;

    Step(String request, int occurrence) {
      this.request = request;
      this.occurrence = occurrence;
    }
  }

  enum SourceKind {
    REDIS_SENTINEL,
    SUPERVISED;

    private List<Step> steps() {
      return this == SUPERVISED
          ? List.of(
              Step.PROXIES_HELD,
              Step.STOP_REQUESTED,
              Step.BEFORE_PROMOTION,
              Step.PROMOTION_REQUESTED)
          : List.of(
              Step.PROXIES_HELD,
              Step.REPLICA_STOPPED,
              Step.MASTER_STOPPED,
              Step.STOP_SAVED,
              Step.BEFORE_PROMOTION,
              Step.PROMOTION_REQUESTED);
    }
  }

  private record Interruption(Step step, boolean aborts) {}

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @RegisterExtension final Resources resources = new Resources();

  private final List<SiteRelay> relays = new ArrayList<>();

  static List<SourceKind> sources() {
    return Soak.choose(List.of(SourceKind.REDIS_SENTINEL), List.of(SourceKind.values()));
  }

  private static List<Interruption> interruptions(SourceKind kind) {
    if (!Soak.isOn()) {
      return List.of(
          new Interruption(Step.BEFORE_PROMOTION, true),
          new Interruption(Step.PROMOTION_REQUESTED, false));
    }
    return kind.steps().stream()
        .flatMap(
            step -> List.of(new Interruption(step, true), new Interruption(step, false)).stream())
        .toList();
  }

  @ParameterizedTest
  @MethodSource("sources")
  void endsWithExactlyOneGroupThatTakesWrites(SourceKind kind, TestReporter reporter)
      throws Exception {
    List<String> program =
        kind == SourceKind.SUPERVISED ? Product.SUPERVISOR : Product.REDIS_SENTINEL;
    Site siteA = resources.add(Site.start(directory.resolve("a"), program, Optional.empty()));
    Site siteB = resources.add(Site.supervised(directory.resolve("b")));
    SiteGroup source = resources.add(new SiteGroup(siteA, "orders")).start(Product.REDIS_SERVER, 2);
    SiteGroup group = resources.add(new SiteGroup(siteB, "orders")).start(Product.REDIS_SERVER, 2);
    SiteRelay toSource = resources.add(source.relay(0));
    SiteRelay toGroup = resources.add(group.relay(0));
    relays.addAll(List.of(toSource, toGroup));
    group.startProxy(source.asSource(toSource.supervisorPorts()));
    source.awaitHealthy();
    group.awaitHealthy();
    Operator operator = new Operator(group, source);
    boolean isPromoted = false;

    for (Interruption interruption : interruptions(kind)) {
      if (isPromoted) {
        letWriteAgain(operator);
      }
      source.awaitWritable();
      Waits.until("the link has seen that", () -> group.status("source-stopped").equals("0"));
      source.site.call(source.master(), "DEL jobs done");
      operator.run(isPromoted ? "follow --discard --force --yes" : "follow");
      Waits.until("the proxy forwards", () -> forwardsTo(group, source));
      try (Applications applications = new Applications(group)) {
        kill(operator.arguments("switchover --yes", toGroup.supervisorPorts()), interruption.step);
        isPromoted = recover(operator, interruption.aborts);
        reporter.publishEntry(
            kind + " " + interruption,
            (isPromoted ? "promoted; " : "aborted; ")
                + applications.finish(isPromoted ? group : source));
      }
    }

    if (Soak.isOn()) {
      FullRestart.of(source, group);
      assertOneWriter(operator, isPromoted);
    }
  }

  private static boolean forwardsTo(SiteGroup group, SiteGroup source) throws IOException {
    return group
        .site
        .info(group.proxy().orElseThrow(), "run_id")
        .equals(source.site.info(source.master(), "run_id"));
  }

  private void kill(List<String> arguments, Step step) throws IOException, InterruptedException {
    CompletableFuture<ChildProcess> command = new CompletableFuture<>();
    Pattern pattern = Pattern.compile(step.request, Pattern.DOTALL);
    AtomicInteger seen = new AtomicInteger();
    Predicate<String> filter =
        request -> {
          if (!pattern.matcher(request).find() || seen.incrementAndGet() != step.occurrence) {
            return true;
          }
          command.join().close();
          return step != Step.BEFORE_PROMOTION;
        };
    relays.forEach(relay -> relay.filter = filter);
    List<String> line = new ArrayList<>(List.of(Product.launcher(), "standby"));
    line.addAll(arguments);
    try (ChildProcess process = ChildProcess.start(directory, line)) {
      command.complete(process);
      int status = process.awaitExit();
      assertThat(status).as("%s: %s", step, process.output()).isEqualTo(KILLED);
    }
  }

  /** Returns whether the group was promoted. */
  private static boolean recover(Operator operator, boolean aborts) throws IOException {
    boolean isPromoted = true;
    if (aborts) {
      Operator.Result result = operator.attempt("switchover --abort");
      isPromoted = result.status() != 0;
      assertThat(result.output()).contains(isPromoted ? "is a primary" : "is its standby");
    } else {
      operator.run("switchover --yes");
    }
    assertOneWriter(operator, isPromoted);
    return isPromoted;
  }

  private static void assertOneWriter(Operator operator, boolean isPromoted) throws IOException {
    SiteGroup source = operator.source();
    (isPromoted ? operator.group() : source).awaitWritable();
    assertThat((isPromoted ? source : operator.group()).tryWrite())
        .startsWith(isPromoted ? "NOREPLICAS" : "READONLY");
    if (!source.site.hasSupervisors()) {
      for (int i = 0; i < source.nodes.size(); i++) {
        String saved = Files.readString(Standalone.conf(source.home(i)));
        assertThat(saved.contains("min-replicas-to-write 1000000"))
            .as("node %d restarts stopped", i)
            .isEqualTo(isPromoted);
      }
    }
  }

  /** As the reference describes. */
  private static void letWriteAgain(Operator operator) throws IOException {
    SiteGroup source = operator.source();
    if (source.site.hasSupervisors()) {
      operator.reversed().run("promote --yes");
      return;
    }
    for (ServerProcess node : source.nodes) {
      source.site.ok(node, "CONFIG SET min-replicas-to-write 0");
      source.site.ok(node, "CONFIG REWRITE");
    }
  }
}
