package io.sentinelha.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsLinux;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the JVM options that bin/sentinel chooses, with an imitated /proc and JVM. */
@NeedsLinux
final class LauncherOptionsTest {

  @TempDir private Path root;
  private final Map<String, String> variables = new HashMap<>();

  @BeforeEach
  void imitateRelease() throws IOException {
    String launcher = Files.readString(Path.of("..", "bin", "sentinel"));
    write("bin/sentinel", launcher.replace("/proc/", root + "/proc/"));
    write("deploy/java.options", Files.readString(Path.of("..", "deploy", "java.options")));
    write("lib/sentinel.jar", "");
    write("lib/runtime/release", "JAVA_VERSION=\"25.0.1\"\n");
    Files.setPosixFilePermissions(
        write("lib/runtime/bin/java", "#!/bin/sh\nprintf '%s\\n' \"$@\"\n"),
        PosixFilePermissions.fromString("rwx------"));
    write("proc/meminfo", "MemTotal:        8388608 kB\n");
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    return Files.writeString(root.resolve(name), text);
  }

  private List<String> options(String... arguments) throws IOException {
    ProcessBuilder builder = new ProcessBuilder("sh", "bin/sentinel");
    builder.command().addAll(List.of(arguments));
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().putAll(variables);
    Process process = builder.directory(root.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(output).startsWith("-").endsWith(arguments[arguments.length - 1] + "\n");
    return output.lines().toList();
  }

  /** Mounts the control group {@code top}, and makes the process a member of {@code group}. */
  private void mount(int version, String top, String group) throws IOException {
    write(
        "proc/self/cgroup", version == 1 ? "4:memory:" + group + "\n0::/\n" : "0::" + group + "\n");
    String type = version == 1 ? "cgroup cgroup rw,memory" : "cgroup2 cgroup2 rw";
    write(
        "proc/self/mountinfo", "36 27 0:32 %s %s/cg rw shared:9 - %s\n".formatted(top, root, type));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          MemoryMax         | 2 | /    | /a/b   | a/b/memory.max            | 1073741824 | 736
          MemoryHigh        | 2 | /    | /a/b   | a/b/memory.high           | 1073741824 | 736
          a slice           | 2 | /    | /a/b   | a/memory.max              | 1073741824 | 736
          no limit          | 2 | /    | /a/b   | a/b/memory.max            | max        | 6470
          a pod of 256M     | 2 | /    | /      | memory.max                | 256000000  | 112
          MemoryLimit       | 1 | /    | /a     | a/memory.limit_in_bytes   | 1073741824 | 736
          no limit, v1      | 1 | /    | /a     | a/memory.limit_in_bytes   | 9223372036854771712 | 6470
          a container       | 1 | /d/c | /d/c   | memory.limit_in_bytes     | 1073741824 | 736
          a unit inside one | 1 | /d/c | /d/c/u | u/memory.limit_in_bytes   | 1073741824 | 736
          a hidden ancestor | 1 | /d/c | /d/c   | memory.stat | hierarchical_memory_limit 1073741824 | 736
          """)
  void theServerDividesTheLowestLimit(
      String name, int version, String top, String group, String file, String text, int heap)
      throws IOException {
    mount(version, top, group);
    if (version == 1) {
      write("cg/memory.limit_in_bytes", "9223372036854771712\n");
    }
    write("cg/" + file, text + "\n");

    assertThat(options("server")).as(name).contains("-Xmx" + heap + "m");
  }

  @ParameterizedTest
  @CsvSource({"run", "proxy"})
  void otherDaemonsGetAQuarterOfALimitThatTheJvmMisses(String command) throws IOException {
    mount(2, "/", "/");
    assertThat(options(command)).noneMatch(option -> option.startsWith("-Xmx"));

    write("cg/memory.high", "1073741824\n");
    assertThat(options(command)).contains("-Xmx256m");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          JAVA_TOOL_OPTIONS  | -XX:+UseG1GC            | status | -XX:+UseSerialGC -Xmn3m
          JDK_JAVA_OPTIONS   | "-XX:+UseZGC"           | run    | -XX:+UseSerialGC -XX:NewSize=3m
          JDK_JAVA_OPTIONS   | @options                | proxy  | -XX:+UseSerialGC -Xmn12m
          _JAVA_OPTIONS      | -XX:+UseParallelGC      | server | -XX:+UseZGC -Dsentinel.heap-goal=true
          SENTINEL_GC        | -XX:+UseG1GC            | server | -XX:+UseZGC -Xms32m -Xmx6470m
          JAVA_TOOL_OPTIONS  | -XX:MaxRAMPercentage=25 | server | -XX:MaxRAMPercentage=80 -Xmx6470m
          JAVA_TOOL_OPTIONS  | -Xms64m -Xss1m          | run    | -Xms8m -Xss512k
          JAVA_TOOL_OPTIONS  | -XX:+UsePerfData        | run    | -XX:-UsePerfData
          SENTINEL_JAVA_OPTS | -XX:TieredStopAtLevel=4 | run    | -XX:CICompilerCount=1
          """)
  void theOperatorsOptionsReplaceThoseThatTheyContradict(
      String variable, String value, String command, String replaced) throws IOException {
    write("options", "# The site's collector\n-XX:+UseG1GC");
    assertThat(options(command)).contains(replaced.split(" "));

    variables.put(variable, value);

    assertThat(options(command))
        .doesNotContain(replaced.split(" "))
        .contains("-XX:+ExitOnOutOfMemoryError");
  }

  @Test
  void theProductsVariableOverridesTheMachinesCollector() throws IOException {
    variables.put("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC");
    variables.put("SENTINEL_JAVA_OPTS", "-XX:+UseSerialGC");

    assertThat(options("run")).containsSubsequence("-XX:-UseG1GC", "-XX:+UseSerialGC");
  }

  @Test
  void theClassArchiveYieldsToAnOptionThatTheJvmRefusesBesideIt() throws IOException {
    Path archive = write("lib/run-25.0.1.aot", "");
    assertThat(root.resolve("lib/sentinel.jar").toFile().setLastModified(0)).isTrue();
    assertThat(options("run")).contains("-XX:AOTCache=" + archive.toRealPath());

    variables.put("JAVA_TOOL_OPTIONS", "-Xshare:off");

    assertThat(options("run")).noneMatch(option -> option.startsWith("-XX:AOTCache"));
  }

  /** A package is built on one processor, and runs on others that lack some of its instructions. */
  @ParameterizedTest
  @CsvSource({"25.0.1, run", "25.0.1, ask", "25.0.1, server", "25.0.1, proxy", "26, server"})
  void noMachineCodeIsStoredInAClassArchiveOrLoadedFromIt(String java, String kind)
      throws IOException {
    write("lib/runtime/release", "JAVA_VERSION=\"" + java + "\"\n");
    Files.setPosixFilePermissions(
        write(
            "deploy/scripts/make-archive",
            "#!/bin/sh\nkind=$1\nshift 4\nprintf '%s\\n' \"$@\" $kind\n"),
        PosixFilePermissions.fromString("rwx------"));
    String[] withoutCode = {
      "-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching", "-XX:-AOTStubCaching"
    };

    assertThat(options("--make-archive", kind)).containsSubsequence(withoutCode);
    assertThat(options(kind)).containsSubsequence(withoutCode);

    variables.put("SENTINEL_JAVA_OPTS", "-XX:AOTCache=own.aot");
    assertThat(options(kind)).containsSubsequence(withoutCode);
  }

  @Test
  void anOlderJvmIsRefusedWithItsVersion() throws Exception {
    write("lib/runtime/release", "JAVA_VERSION=\"21.0.2\"\n");
    ProcessBuilder builder = new ProcessBuilder("sh", "bin/sentinel", "status");
    builder.environment().put("SENTINEL_JAVA", root.resolve("lib/runtime/bin/java").toString());
    Process process = builder.directory(root.toFile()).redirectErrorStream(true).start();

    assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
        .contains("is Java 21.0.2; install Java 25 or later");
    assertThat(process.waitFor()).isEqualTo(1);
  }
}
