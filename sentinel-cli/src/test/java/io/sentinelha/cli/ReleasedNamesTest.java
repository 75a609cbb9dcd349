package io.sentinelha.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Checks that every name in {@code released/names.txt} still exists. Each line of that file starts
 * with the kind of name, such as {@code java}, {@code cli} or {@code metric}. A release adds lines
 * and never removes one.
 */
final class ReleasedNamesTest {

  private static final String JAVA = "java";
  private static final String CLI = "cli";

  @Test
  void releasedJavaTypesAndMembersArePublic() throws IOException {
    List<String> released = released().filter(line -> kind(line).equals(JAVA)).toList();
    Set<String> present = new HashSet<>();
    released.stream()
        .map(line -> line.split(" ")[1])
        .distinct()
        .forEach(type -> addPublicMembers(type, present));
    assertNoneMissing(released, present);
  }

  @Test
  void releasedSubcommandsAndFlagsAreAccepted() throws IOException {
    Set<String> present = new HashSet<>();
    addCommand(CLI, Main.allCommands(), present);
    assertNoneMissing(released().filter(line -> kind(line).equals(CLI)).toList(), present);
  }

  @Test
  void releasedCommandsSettingsRoutesJsonKeysAndMetricsAreServed(@TempDir Path directory)
      throws Exception {
    List<String> released =
        released().filter(line -> !List.of(JAVA, CLI).contains(kind(line))).toList();
    try (ServedNames served = new ServedNames(directory)) {
      served.startAndSwitchOver();
      // Some keys appear only after the supervisor's next INFO request to the old master.
      await()
          .atMost(Duration.ofSeconds(60))
          .pollInSameThread()
          .untilAsserted(() -> assertNoneMissing(released, served.collect()));
    }
  }

  private static void assertNoneMissing(List<String> released, Set<String> present) {
    assertThat(released).isNotEmpty();
    assertThat(released.stream().filter(name -> !present.contains(name)))
        .as("released names that no longer exist; restore them, because users depend on them")
        .isEmpty();
  }

  private static Stream<String> released() throws IOException {
    try (InputStream in = ReleasedNamesTest.class.getResourceAsStream("/released/names.txt")) {
      return new String(requireNonNull(in).readAllBytes(), UTF_8).lines();
    }
  }

  private static String kind(String line) {
    return line.split(" ")[0];
  }

  private static void addCommand(String path, CommandLine command, Set<String> names) {
    names.add(path);
    command.getCommandSpec().optionsMap().keySet().forEach(flag -> names.add(path + " " + flag));
    command.getSubcommands().forEach((name, sub) -> addCommand(path + " " + name, sub, names));
  }

  /** Adds nothing for a type that is missing or not public, so that its lines are reported. */
  private static void addPublicMembers(String typeName, Set<String> names) {
    String prefix = JAVA + " " + typeName;
    try {
      Class<?> type = Class.forName(typeName, false, ReleasedNamesTest.class.getClassLoader());
      if (!Modifier.isPublic(type.getModifiers())) {
        return;
      }
      names.add(prefix);
      Stream.of(type.getConstructors()).forEach(c -> names.add(prefix + " new" + parameters(c)));
      Stream.of(type.getMethods())
          .forEach(m -> names.add(prefix + " " + m.getName() + parameters(m)));
      Stream.of(type.getFields()).forEach(f -> names.add(prefix + " " + f.getName()));
    } catch (ClassNotFoundException | NoClassDefFoundError e) {
      // Types whose signatures need the optional Testcontainers are listed without members.
    }
  }

  private static String parameters(Executable member) {
    return Stream.of(member.getParameterTypes())
        .map(Class::getTypeName)
        .collect(joining(",", "(", ")"));
  }
}
