package io.sentinelha.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Ports;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.Cli;
import io.sentinelha.it.Product;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The output and exit statuses of the commands that query a running supervisor. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SharesCores
final class QueryCommandsTest {

  private static final int NO_SUCH_MASTER = 3;
  private static final int UNREACHABLE = 4;

  @AutoClose private ProcessGroup group;

  @BeforeAll
  void start(@TempDir Path groupFolder) throws IOException {
    group = Product.group(30_000).start(groupFolder);
  }

  private int port() {
    return group.supervisors().get(0).port;
  }

  private List<String> lines(String... words) throws IOException {
    Cli.Outcome outcome = ask(port(), String.join(" ", words));
    assertThat(outcome.err()).isEmpty();
    assertThat(outcome.status()).isZero();
    return outcome.out();
  }

  private static Cli.Outcome ask(int port, String line) throws IOException {
    return Cli.run(CheckedCommand.ROOT, (line + " --host 127.0.0.1 --port " + port).split(" "));
  }

  private JsonNode json(String... words) throws IOException {
    return new ObjectMapper().readTree(String.join("\n", lines(String.join(" ", words), "--json")));
  }

  private static List<Integer> portsOf(JsonNode document) {
    List<Integer> ports = new ArrayList<>();
    document.path("items").forEach(item -> ports.add(item.path("port").asInt()));
    return ports;
  }

  private static Integer[] portsWhere(
      List<ServerProcess> processes, Predicate<ServerProcess> condition) {
    return processes.stream().filter(condition).map(s -> s.port).toArray(Integer[]::new);
  }

  @Test
  void mastersAreListed() throws IOException {
    List<String> table = lines("masters");

    assertThat(table).hasSize(2);
    assertThat(table.get(0)).startsWith("NAME").contains("QUORUM");
    assertThat(table.get(1))
        .startsWith(ProcessGroup.NAME)
        .contains(" " + group.primary().port + " ");
    JsonNode document = json("masters");
    assertThat(document.path("kind").asString()).isEqualTo("MasterList");
    assertThat(portsOf(document)).containsExactly(group.primary().port);
  }

  @Test
  void replicasAreListed() throws IOException {
    Integer[] replicas = portsWhere(group.servers(), s -> s.port != group.primary().port);

    List<String> table = lines("replicas", ProcessGroup.NAME);

    assertThat(table).hasSize(1 + replicas.length);
    Stream.of(replicas)
        .forEach(port -> assertThat(table).anyMatch(l -> l.startsWith("127.0.0.1:" + port)));
    assertThat(portsOf(json("replicas", ProcessGroup.NAME))).containsExactlyInAnyOrder(replicas);
  }

  @Test
  void otherSupervisorsAreListed() throws IOException {
    Integer[] others = portsWhere(group.supervisors(), s -> s.port != port());

    List<String> table = lines("sentinels", ProcessGroup.NAME);

    assertThat(table).hasSize(1 + others.length);
    Stream.of(others).forEach(port -> assertThat(table).anyMatch(l -> l.contains(" " + port)));
    assertThat(portsOf(json("sentinels", ProcessGroup.NAME))).containsExactlyInAnyOrder(others);
  }

  @Test
  void masterAddressIsReadyForAScript() throws IOException {
    assertThat(lines("master-addr", ProcessGroup.NAME))
        .containsExactly("127.0.0.1 " + group.primary().port);
    assertThat(portsOf(json("master-addr", ProcessGroup.NAME)))
        .containsExactly(group.primary().port);
  }

  @ParameterizedTest
  @ValueSource(strings = {"replicas nobody", "sentinels nobody", "master-addr nobody --json"})
  void unknownNameIsOneLineWithItsOwnStatus(String command) throws IOException {
    Cli.Outcome outcome = ask(port(), command);

    assertThat(outcome.out()).isEmpty();
    assertThat(outcome.err()).singleElement().asString().startsWith("no such master");
    assertThat(outcome.status()).isEqualTo(NO_SUCH_MASTER);
  }

  @ParameterizedTest
  @ValueSource(strings = {"masters --json", "replicas x", "master-addr x"})
  void supervisorThatIsNotThereIsOneLineWithItsOwnStatus(String command) throws IOException {
    int nobody = Ports.free(1).get(0);

    Cli.Outcome outcome = ask(nobody, command);

    assertThat(outcome.out()).isEmpty();
    assertThat(outcome.err())
        .singleElement()
        .asString()
        .startsWith("no supervisor at 127.0.0.1:" + nobody);
    assertThat(outcome.status()).isEqualTo(UNREACHABLE);
  }
}
