package io.sentinelha.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.core.config.ConfigException;
import io.sentinelha.core.config.ConfigFile;
import io.sentinelha.core.config.ServerSettings;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.runtime.Supervisor;
import io.sentinelha.core.runtime.SupervisorObserver;
import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.NeedsRedis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Migrates a real redis-sentinel to a real supervisor; only systemd is a stand-in. */
@NeedsRedis
final class MigrationTest {

  private static final String REDIS = "redis-sentinel";
  private static final String PACKAGE = "sentinel-ha";
  private static final String ID = "a".repeat(40);

  @TempDir private Path root;

  private final Map<String, Runnable> running = new HashMap<>();
  private final Set<String> enabled = new HashSet<>(Set.of(REDIS));
  private final List<Integer> ports = Ports.free(3);
  private final int port = ports.get(2);
  private SentinelService redis;
  private SentinelService packaged;
  private List<Path> loadedHooks = List.of();
  private String failing = "";
  private String interrupting = "";

  @BeforeEach
  void install() throws IOException {
    packaged = SentinelService.packaged(root);
    redis = SentinelService.redis(REDIS, root.resolve("etc/redis/sentinel.conf"));
    Files.createDirectories(packaged.ownedPath());
    write(packaged.file(), "sentinel monitor mymaster 127.0.0.1 1 2\n");
    write(
        redis.file(),
        """
        # The operator's comment.
        bind 127.0.0.1
        port %d
        dir %s
        logfile sentinel.log
        requirepass s3cret
        sentinel myid %s
        sentinel current-epoch 7
        sentinel monitor m 127.0.0.1 %d 1
        sentinel down-after-milliseconds m 60000
        """
            .formatted(port, root, ID, ports.get(0)));
    startServer(0);
    systemctl("start", REDIS);
    Await.until(
        "the master is known",
        60_000,
        () -> new LocalSentinel(redis.read().config(), Credentials.NONE).fault().isEmpty());
  }

  @AfterEach
  void stop() {
    running.values().forEach(Runnable::run);
  }

  private static void write(Path file, String content) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, content);
  }

  private void startServer(int index) throws IOException {
    String name = "server" + index;
    List<String> command =
        List.of("redis-server", "--bind", "127.0.0.1", "--port", "" + ports.get(index));
    running.put(name, ServerProcess.start(command, root.resolve(name), name, 0)::close);
    Await.ready(ports.get(index));
  }

  private ServiceManager.Reply systemctl(String verb, String unit) throws IOException {
    if ((verb + " " + unit).equals(interrupting)) {
      throw new IllegalStateException("interrupted");
    }
    if ((verb + " " + unit).equals(failing)) {
      return new ServiceManager.Reply(1, "Job failed");
    }
    boolean isOk = true;
    switch (verb) {
      case "is-active" -> isOk = running.containsKey(unit);
      case "is-enabled" -> isOk = enabled.contains(unit);
      case "enable" -> enabled.add(unit);
      case "disable" -> enabled.remove(unit);
      case "stop" -> Optional.ofNullable(running.remove(unit)).ifPresent(Runnable::run);
      case "start" -> {
        if (!running.containsKey(unit)) {
          running.put(unit, unit.equals(REDIS) ? startRedis() : startSupervisor());
        }
      }
      case "daemon-reload" -> loadedHooks = new HookDropIns(root).find(true);
      default -> assertThat(verb).isEqualTo("cat");
    }
    return new ServiceManager.Reply(isOk ? 0 : 3, isOk ? "" : "inactive");
  }

  private Runnable startRedis() throws IOException {
    List<String> command = List.of("redis-server", redis.file().toString(), "--sentinel");
    return ServerProcess.start(command, root, REDIS, port)::close;
  }

  private Runnable startSupervisor() throws IOException {
    try {
      ConfigFile file = ConfigFile.open(packaged.source(), Supervisor::newId);
      return Supervisor.start(file, SupervisorObserver.NONE, new Embedded())::close;
    } catch (ConfigException e) {
      throw new IOException(e);
    }
  }

  private static final class Embedded implements Supervisor.Owner {
    @Override
    public String version() {
      return "test";
    }

    @Override
    public void shutDown() {}

    @Override
    public IntConsumer exit() {
      return status -> {};
    }

    @Override
    public Consumer<ServerSettings.LogLevel> logLevel() {
      return level -> {};
    }
  }

  private List<String> migrate(SentinelService from, SentinelService to, boolean isDryRun)
      throws IOException, InterruptedException {
    return new Migration(
            from, to, new HookDropIns(root), this::systemctl, Credentials.NONE, false, step -> {})
        .run(isDryRun);
  }

  private String ask(String... command) throws IOException {
    try (RespClient client = RespClient.open(port, 10_000, Optional.of("s3cret"))) {
      client.send(command);
      return RespClient.text(client.receive(30_000));
    }
  }

  private void assertOnly(String unit) {
    assertThat(enabled).containsExactly(unit);
    assertThat(running).containsKey(unit).doesNotContainKey(unit.equals(REDIS) ? PACKAGE : REDIS);
  }

  @Test
  void theHooksAreInEffectOnlyUnderASupervisor() throws Exception {
    Path dropIn = root.resolve("etc/systemd/system/redis-server.service.d/00-sentinel-ha.conf");
    migrate(redis, packaged, false);
    write(dropIn, "[Service]\n");

    migrate(packaged, redis, true);
    assertThat(dropIn).exists();
    migrate(packaged, redis, false);
    assertThat(dropIn).doesNotExist();
    assertThat(loadedHooks).isEmpty();

    migrate(redis, packaged, false);
    assertThat(loadedHooks).containsExactly(dropIn);
  }

  @Test
  void aMachineMovesInAndReturnsWithWhatChangedMeanwhile() throws Exception {
    migrate(redis, packaged, true);
    assertOnly(REDIS);
    assertThat(packaged.file()).content().contains("mymaster");

    migrate(redis, packaged, false);
    assertOnly(PACKAGE);
    assertThat(ask("SENTINEL", "MYID")).isEqualTo(ID);
    assertThat(packaged.file())
        .content()
        .contains("# The operator's comment.", "supervised auto")
        .doesNotContain("logfile", "myid", "epoch");

    startServer(1);
    assertThat(ask("SENTINEL", "REMOVE", "m")).isEqualTo("OK");
    assertThat(ask("SENTINEL", "MONITOR", "m", "127.0.0.1", "" + ports.get(1), "1"))
        .isEqualTo("OK");
    assertThat(ask("SENTINEL", "SET", "m", "failover-cooldown", "5")).isEqualTo("OK");
    assertThat(ask("SENTINEL", "SET", "m", "write-safety", "guarded")).isEqualTo("OK");
    assertThat(ask("ACL", "SETUSER", "proxy", "on", ">p", "+sentinel|proxy", "+ping"))
        .isEqualTo("OK");
    Await.until(
        "the master is known",
        60_000,
        () -> new LocalSentinel(packaged.read().config(), Credentials.NONE).fault().isEmpty());

    assertThat(migrate(packaged, redis, false))
        .satisfiesExactly(
            note -> assertThat(note).contains("+sentinel|proxy", "failover-cooldown"),
            note -> assertThat(note).contains("the write guard of 'm' stays set"));
    assertOnly(REDIS);
    assertThat(ask("SENTINEL", "MYID")).isEqualTo(ID);
    assertThat(redis.file())
        .content()
        .contains("sentinel.log", "current-epoch 7", "user proxy", "m 127.0.0.1 " + ports.get(1));
    assertThat(packaged.ownedPath().resolve("sentinel.conf.state.json")).doesNotExist();
  }

  @Test
  void aGroupThatMayBeAStandbyDoesNotReturn() throws Exception {
    migrate(redis, packaged, false);
    assertThat(ask("SENTINEL", "SET", "m", "standby-link", "127.0.0.1:" + ports.get(1)))
        .isEqualTo("OK");

    assertThatThrownBy(() -> migrate(packaged, redis, false))
        .hasMessageContaining("standby cleanup");
    assertOnly(PACKAGE);

    systemctl("stop", PACKAGE);
    Path file = packaged.ownedPath().resolve("sentinel.conf.state.json");
    ObjectNode state = (ObjectNode) new ObjectMapper().readTree(file.toFile());
    for (String role :
        List.of("standby@7,standby@7", "seeding@7,primary@0", "stopped@7,stopped@7")) {
      state.putObject("roles").put("m", "7," + role);
      write(file, state.toString());
      assertThatThrownBy(() -> migrate(packaged, redis, false))
          .hasMessageContaining("make it the primary first");
    }
  }

  @Test
  void nothingChangesWithoutAQuorum() throws Exception {
    assertThat(ask("SENTINEL", "SET", "m", "quorum", "2")).isEqualTo("OK");

    assertThatThrownBy(() -> migrate(redis, packaged, false))
        .hasMessageContaining("1 of 1 supervisors reachable, 2 needed");

    assertOnly(REDIS);
    assertThat(packaged.file()).content().contains("mymaster");
  }

  @Test
  void theOldServiceReturnsIfTheNewOneDoesNotStart() {
    failing = "start " + PACKAGE;

    assertThatThrownBy(() -> migrate(redis, packaged, false)).hasMessageContaining("Job failed");

    assertOnly(REDIS);
  }

  @Test
  void repeatedRunsFinishAnInterruptedOneAndThenKeepTheLaterState() throws Exception {
    for (String step : List.of("disable " + REDIS, "enable " + PACKAGE, "start " + PACKAGE)) {
      interrupting = step;
      assertThatThrownBy(() -> migrate(redis, packaged, false)).hasMessage("interrupted");
    }
    interrupting = "";
    migrate(redis, packaged, false);
    assertThat(ask("SENTINEL", "SET", "m", "parallel-syncs", "4")).isEqualTo("OK");
    systemctl("stop", PACKAGE);

    migrate(redis, packaged, false);

    assertOnly(PACKAGE);
    assertThat(packaged.read().config().state().primaries().get(0).settings().parallelSyncs())
        .isEqualTo(4);
  }

  @Test
  void filesThatTheNewUserCannotReadAreCopiedAndTheOriginalsUsedAgainLater() throws Exception {
    systemctl("stop", REDIS);
    Files.setAttribute(packaged.ownedPath(), "unix:uid", 4711);
    Files.setAttribute(packaged.ownedPath(), "unix:gid", 4711);
    write(root.resolve("hook.sh"), "#!/bin/sh\n");
    assertThat(root.resolve("hook.sh").toFile().setExecutable(true)).isTrue();
    write(root.resolve("users.acl"), "user default on >s3cret ~* &* +@all\n");
    write(
        redis.file(),
        Files.readString(redis.file()).replaceAll("(?m)^user .*", "")
            + "aclfile users.acl\nsentinel notification-script m hook.sh\n");
    Path copy = packaged.file().resolveSibling("migrated-hook.sh");
    Path users = packaged.ownedPath().resolve("users.acl");

    assertThat(migrate(redis, packaged, false)).anyMatch(note -> note.endsWith("update " + copy));
    assertThat(packaged.file()).content().contains(copy.toString(), users.toString());
    assertThat(Files.getAttribute(copy, "unix:gid")).isEqualTo(4711);
    assertThat(Files.getAttribute(users, "unix:uid")).isEqualTo(4711);
    write(users, Files.readString(users) + "user proxy on >p +sentinel|proxy +ping\n");

    migrate(packaged, redis, false);
    assertThat(redis.file()).content().doesNotContain("migrated-");
    assertThat(root.resolve("users.acl")).content().contains("user proxy").doesNotContain("|proxy");
  }
}
