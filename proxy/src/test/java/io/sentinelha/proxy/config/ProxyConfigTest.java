package io.sentinelha.proxy.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ProxyConfigTest {
  private static String file(Path directory, String... lines) throws IOException {
    return Files.write(directory.resolve("proxy.conf"), List.of(lines)).toString();
  }

  @Test
  void sectionsInheritDefaultsAndOptionsOverrideBoth(@TempDir Path directory) throws Exception {
    String file =
        file(
            directory,
            "sentinels s1:1,[::1]:2",
            "wait-replicas 1",
            "master a",
            "master b",
            "port 7000",
            "wait-replicas 2",
            "hold-timeout 200");

    List<MasterSection> masters = ProxyConfig.of(List.of(file, "--hold-timeout", "300")).masters;

    assertThat(masters).extracting(m -> m.port.value()).containsExactly(6379L, 7000L);
    assertThat(masters).extracting(m -> m.waitReplicas.value()).containsExactly(1L, 2L);
    assertThat(masters).extracting(m -> m.holdTimeout.value()).containsOnly(300L);
    assertThat(masters.get(1).supervisors()).hasToString("[s1:1, [::1]:2]");
  }

  @Test
  void errorsNameTheLineAndShowNoPassword(@TempDir Path directory) throws IOException {
    String file = file(directory, "master a", "masterauth hunter2 x", "hunter2", "port x");

    assertThatThrownBy(() -> ProxyConfig.of(List.of(file)))
        .hasMessageContainingAll(
            ":2: masterauth: wrong number", ":3: unknown directive", ":4: port")
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void twoMastersCannotShareAPort() {
    assertThatThrownBy(
            () -> ProxyConfig.of(List.of("--master", "a", "--master", "b", "--sentinels", "s:1")))
        .hasMessage("master b: port 6379 is also the port of master a");
  }

  @Test
  void timesMayHaveUnits(@TempDir Path directory) throws Exception {
    ProxyConfig config =
        ProxyConfig.of(
            List.of(
                file(
                    directory,
                    "master a",
                    "sentinels s:1",
                    "hold-timeout 1m15s",
                    "timeout 500ms")));

    assertThat(config.masters.get(0).holdTimeout.value()).isEqualTo(75_000);
    assertThat(config.idleTimeout.value()).isEqualTo(1);
  }

  @Test
  void suspiciousValuesGetAWarningWithoutTheValue(@TempDir Path directory) throws Exception {
    String file =
        file(
            directory,
            "master a",
            "sentinels s:1",
            "masterauth \u201chunter2\u201d",
            "sentinel-pass ${PW}");

    assertThat(String.join("\n", ProxyConfig.of(List.of(file)).warnings()))
        .contains(":3: masterauth has typographic quotes", ":4: sentinel-pass has a value that")
        .doesNotContain("hunter2");
  }

  @Test
  void unknownDirectiveIsNamed(@TempDir Path directory) throws IOException {
    String file = file(directory, "hold-timout 100", "masterauth=hunter2");

    assertThatThrownBy(() -> ProxyConfig.of(List.of(file)))
        .hasMessageContainingAll(":1: hold-timout: unknown", ":2: masterauth is followed by '='")
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void misspelledDirectiveGetsASuggestion() {
    assertThatThrownBy(() -> options("--hold-timout 100"))
        .hasMessageEndingWith("unknown directive: did you mean 'hold-timeout'?");
  }

  @Test
  void includesBeginNextToTheirFileAndMayBePatterns(@TempDir Path directory) throws Exception {
    Path parts = Files.createDirectory(directory.resolve("conf.d"));
    Files.writeString(parts.resolve("b.conf"), "master b\ninclude port[b]\n");
    Files.writeString(parts.resolve("a.conf"), "\ufeffmaster a\r\nport 7000\r\n");
    Files.writeString(parts.resolve("port[b]"), "port 7001");
    String file = file(directory, "sentinels s:1", "include conf.d/*.conf", "include none/*");

    assertThat(ProxyConfig.of(List.of(file)).describeMasters())
        .containsExactly("a on port 7000, sentinels s:1", "b on port 7001, sentinels s:1");
  }

  @Test
  void unreadableLinesAndIncludesAreErrors(@TempDir Path directory) throws IOException {
    String file =
        file(
            directory,
            "zone \"a",
            "zone a\0",
            "include",
            "include proxy.conf",
            "include \"\\x00\"");

    assertThatThrownBy(() -> ProxyConfig.readElsewhere(file))
        .hasMessageContainingAll(
            ":1: has unbalanced quotes",
            ":2: contains a NUL byte",
            ":3: include takes one",
            ":4: proxy.conf must not lead back",
            "must be a valid path");
  }

  @Test
  void onlyARepetitionWithinOneSectionGetsAWarning(@TempDir Path directory) throws Exception {
    String file =
        file(
            directory,
            "sentinels s:1",
            "port 1",
            "master a",
            "port 2",
            "port 3",
            "master b",
            "port 4");

    assertThat(ProxyConfig.of(List.of(file)).warnings())
        .containsExactly(file + ":4: port has no effect: " + file + ":5 overrides it");
  }

  @Test
  void worldReadablePasswordsGetOneWarning(@TempDir Path directory) throws Exception {
    String file = file(directory, "master a", "sentinels s:1", "masterauth x", "sentinel-pass y");

    Files.setPosixFilePermissions(Path.of(file), PosixFilePermissions.fromString("rw-r--r--"));
    assertThat(ProxyConfig.of(List.of(file)).warnings())
        .containsExactly(file + ": contains passwords and is world-readable: run chmod 600 on it");

    Files.setPosixFilePermissions(Path.of(file), PosixFilePermissions.fromString("rw-r-----"));
    assertThat(ProxyConfig.of(List.of(file)).warnings()).isEmpty();
  }

  private static ProxyConfig options(String more) throws ProxyConfigException {
    return ProxyConfig.of(List.of(("--master a --sentinels s:1 " + more).split(" ")));
  }

  @Test
  void reloadChangesLoginsAndLimitsButNoPorts() throws Exception {
    ProxyConfig running = options("--masterauth old --timeout 5");

    ConfigReload reload =
        ConfigReload.apply(running, options("--masterauth new --maxclients 7 --port 7000"));

    assertThat(reload.applied()).containsExactlyInAnyOrder("masterauth", "maxclients", "timeout");
    assertThat(reload.needRestart()).containsExactly("port");
    assertThat(running.masters.get(0).serverLogin()).endsWith("new");
    assertThat(running.masters.get(0).port.value()).isEqualTo(6379);
  }

  @Test
  void reloadGivesNoNewMasterAPortThatAnotherKeepsUntilARestart() throws Exception {
    ProxyConfig running = options("--reuse-port yes");
    ProxyConfig next = options("--reuse-port yes --port 7000");
    next.masters.add(new MasterSection("b"));

    ConfigReload reload = ConfigReload.apply(running, next);

    assertThat(reload.refused()).singleElement().asString().contains("b: a keeps that port");
    assertThat(running.masters).extracting(master -> master.name).containsExactly("a");
  }

  @Test
  void movingHostWithoutAPortKeepsEachClientsPort() throws Exception {
    ProxyConfig config = options("--replica-port 6380 --moving-host db");

    assertThat(config.movingAddress(6380)).contains("db:6380");
    assertThat(config.warnings()).isEmpty();
    assertThat(options("--port 7000").movingAddress(7000)).isEmpty();
  }

  @Test
  void plainBindReplacesBindOnlyForPortsWithoutTls() throws Exception {
    ProxyConfig config = options("--bind 0.0.0.0 --plain-bind 127.0.0.1 -::1");

    assertThat(config.bindOf(true)).isEqualTo("0.0.0.0");
    assertThat(config.bindOf(false)).isEqualTo("127.0.0.1 -::1");
    assertThat(options("--bind 0.0.0.0").bindOf(false)).isEqualTo("0.0.0.0");
  }

  @Test
  void portInMovingHostStandsForTheFirstPortOnly() throws Exception {
    ProxyConfig config = options("--replica-port 6380 --moving-host db:16379");

    assertThat(config.movingAddress(6379)).contains("db:16379");
    assertThat(config.movingAddress(6380)).isEmpty();
    assertThat(config.warnings()).singleElement().asString().contains("stands for port 6379");
  }

  @ParameterizedTest
  @ValueSource(strings = {"db:", ":6379", "db:0", "db:65536", "::1", "[::1]:6379"})
  void movingHostThatLibrariesCannotUseIsRefused(String host) {
    assertThatThrownBy(() -> options("--moving-host " + host)).hasMessageContaining("moving-host");
  }

  @Test
  void maxclientsLeavesTwoFilesForEachClient() throws Exception {
    assertThat(ClientLimit.of(options("--maxclients 600"), 1_024)).isEqualTo(440);
    assertThat(ClientLimit.of(options("--maxclients 600"), 2_048)).isEqualTo(600);
  }
}
