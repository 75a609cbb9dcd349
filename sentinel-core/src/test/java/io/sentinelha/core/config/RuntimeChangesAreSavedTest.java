package io.sentinelha.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.machine.SupervisorEngine;
import io.sentinelha.resp.ByteText;
import io.sentinelha.testkit.Slow;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every change made by a command or a hello message can be saved and read back. */
class RuntimeChangesAreSavedTest {

  private static final int ORDERS = 12;
  private static final Endpoint ELSEWHERE = new Endpoint("127.0.0.1", 0);

  /** Characters are bytes. */
  private static final List<String> PIECES =
      List.of(
          "orders",
          "a",
          " ",
          "\"",
          "'",
          "\\",
          "\\x41",
          "#",
          "-",
          ",",
          "\n",
          "\r",
          "\t",
          "\u0000",
          "\u001b[31m",
          "\u007f",
          "\u0080",
          "\u0085",
          "\u00a0",
          "\u00e9",
          "\u00ff",
          "\u00c2\u0085",
          "\u00c2\u009b",
          "\u00c2\u00a0",
          "\u00c3\u00a9",
          "\u00c3\u009f",
          "\u00cd\u0085",
          "\u00e2\u0080\u00a8",
          "\u00e3\u0080\u0080",
          "\u00ef\u00bf\u00bd",
          "\u00ef\u00bb\u00bf",
          "\u00ed\u00b3\u00bf",
          "\u00f0\u009f\u009a\u0080",
          "x".repeat(1_020),
          "\u00ce\u0090".repeat(300),
          "x".repeat(65_530));

  @TempDir Path folder;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 60);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Slow
  void whatIsAcceptedIsReadBack(long seed) throws ConfigException {
    SplittableRandom random = new SplittableRandom(seed);
    ConfigDirectory home =
        new ConfigDirectory(folder)
            .with(ConfigDirectory.MAIN, ConfigDirectory.ORDERS)
            .with("state/none", "");
    ConfigSource source =
        seed % 2 == 0 ? home.source() : home.source().withStateDirectory(Path.of("state"));
    ConfigFile file =
        ConfigFile.open(source, () -> ConfigDirectory.ID, new FailingFileOps(() -> {}).unsynced());
    SupervisorEngine engine = new SupervisorEngine(file.config().state(), 0, random, 0);
    DurableState saved = feed(engine, new Event.Started(), file, file.config().state());

    for (int id = 1; id <= ORDERS; id++) {
      Event order = order(random, id);
      saved = feed(engine, order, file, saved);
      assertThat(
              RoundTripTest.sorted(SentinelConfig.read(source, () -> ConfigDirectory.ID).state()))
          .as("after %s", order)
          .isEqualTo(RoundTripTest.sorted(saved));
    }
  }

  @Test
  void zonesAreReadAndSaved() throws ConfigException {
    ConfigDirectory home =
        new ConfigDirectory(folder)
            .with(
                ConfigDirectory.MAIN,
                ConfigDirectory.ORDERS + "sentinel zone a\nsentinel zone-policy orders require\n");
    ConfigFile file =
        ConfigFile.open(
            home.source(), () -> ConfigDirectory.ID, new FailingFileOps(() -> {}).unsynced());
    SupervisorEngine engine =
        new SupervisorEngine(file.config().state(), 0, new SplittableRandom(1), 0);
    List<String> options =
        List.of(
            "node-zones",
            "[::1]:1=a,db:2=b",
            "failback-node",
            "db:2",
            "failback-zone",
            "b",
            "failback-after",
            "5000");

    feed(engine, new Event.Set(1, "orders", options), file, file.config().state());

    DurableState read = home.read().state();
    assertThat(read.identity().zone()).isEqualTo("a");
    assertThat(read.primaries().get(0).settings().zones().options().values())
        .containsExactly("require", "[::1]:1=a,db:2=b", "db:2", "b", "5000");
  }

  @Test
  void everyOptionOfAReadOnlyFileCanReturnToItsDefault() throws ConfigException {
    String lines =
        Directives.of(Directive.Scope.PRIMARY).stream()
            .filter(directive -> directive.shape() == Directive.Shape.UNLESS_DEFAULT)
            .map(directive ->
                "sentinel %s orders %s\n".formatted(directive.name(), other(directive)))
            .collect(Collectors.joining());
    ConfigDirectory home =
        new ConfigDirectory(folder)
            .with(ConfigDirectory.MAIN, ConfigDirectory.ORDERS + lines)
            .with("state/none", "");
    ConfigSource source = home.source().withStateDirectory(Path.of("state"));
    ConfigFile file =
        ConfigFile.open(source, () -> ConfigDirectory.ID, new FailingFileOps(() -> {}).unsynced());
    DurableState state = file.config().state();
    SupervisorEngine engine = new SupervisorEngine(state, 0, new SplittableRandom(1), 0);

    feed(engine, new Event.Remove(1, "orders"), file, state);
    feed(engine, new Event.Monitor(2, "orders", ELSEWHERE, 1), file, state);

    DurableState read = SentinelConfig.read(source, () -> ConfigDirectory.ID).state();
    assertThat(read.primaries().get(0).settings()).isEqualTo(PrimarySettings.defaults(1));
  }

  /** A valid value that is not the default. */
  private static String other(Directive directive) {
    String syntax = directive.arguments();
    if (syntax.contains("|")) {
      return Stream.of(syntax.replaceAll("[<>]", "").split("\\|", -1))
          .filter(choice -> !choice.equals(directive.defaultValue()))
          .findFirst()
          .orElseThrow();
    }
    return switch (syntax) {
      case "<ms>" -> "20000";
      case "<path>" -> "/bin/sh";
      case "<host:port>" -> "10.0.0.2:1";
      case "<host:port=zone,...>" -> "10.0.0.2:1=a";
      default -> "2";
    };
  }

  private static DurableState feed(
      SupervisorEngine engine, Event event, ConfigFile file, DurableState before) {
    DurableState state = before;
    List<EngineReply> refused = new ArrayList<>();
    for (Effect effect : engine.step(0, event)) {
      if (effect instanceof Effect.Save save) {
        assertThat(file.save(save.state())).as("after %s", event).isEqualTo(new SaveResult.Saved());
        state = feed(engine, new Event.Saved(save.version()), file, save.state());
      } else if (effect instanceof Effect.Answer answer
          && answer.reply() instanceof EngineReply.Refused) {
        refused.add(answer.reply());
      }
    }
    assertThat(refused).hasSizeLessThan(2);
    return state;
  }

  private static Event order(SplittableRandom random, int id) {
    return switch (random.nextInt(5)) {
      case 0 -> new Event.Monitor(id, draw(random), ELSEWHERE, 1);
      case 1 -> new Event.Set(id, "orders", List.of("auth-pass", draw(random)));
      case 2 -> new Event.Set(id, "orders", List.of("auth-user", draw(random)));
      case 3 -> new Event.Set(id, "orders", List.of("rename-command", draw(random), draw(random)));
      default ->
          new Event.HelloTold("127.0.0.1," + id + "," + draw(random) + ",0,orders,127.0.0.1,1,0");
    };
  }

  private static String draw(SplittableRandom random) {
    StringBuilder bytes = new StringBuilder();
    for (int i = random.nextInt(4); i >= 0; i--) {
      bytes.append(PIECES.get(random.nextInt(PIECES.size())));
    }
    return ByteText.of(bytes.toString().getBytes(StandardCharsets.ISO_8859_1));
  }
}
