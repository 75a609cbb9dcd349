package io.sentinelha.it.chaos;

import static java.util.Objects.requireNonNull;

import io.sentinelha.group.ContainerNode;
import io.sentinelha.it.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import org.testcontainers.containers.BindMode;

/** Gives each supervisor container a small disk, an adjustable clock and a recording directory. */
final class SupervisorMounts {

  private final Path directory;
  private final Map<String, SmallDisk> disks = new HashMap<>();

  SupervisorMounts(Path directory) {
    this.directory = directory;
  }

  void equip(ContainerNode node) {
    if (!node.name.startsWith("supervisor")) {
      node.container().withEnv("SENTINEL_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
      return;
    }
    try {
      Path home = directory.resolve(node.name);
      SmallDisk disk = new SmallDisk(directory.resolve(node.name + "-disk"), 1_024);
      disks.put(node.name, disk);
      disk.mount();
      Files.setPosixFilePermissions(
          Files.createDirectories(home), PosixFilePermissions.fromString("rwxrwxrwx"));
      Files.copy(
          Images.libraryFolder().resolve("faketime/libfaketimeMT.so.1"),
          home.resolve("faketime.so"));
      setClock(node, 0);
      node.container()
          .withFileSystemBind(home.toString(), "/machine", BindMode.READ_WRITE)
          .withFileSystemBind(disk.directory().toString(), "/state", BindMode.READ_WRITE)
          .withEnv(
              Map.of(
                  "LD_PRELOAD",
                  "/machine/faketime.so",
                  "FAKETIME_TIMESTAMP_FILE",
                  "/machine/clock",
                  "FAKETIME_CACHE_DURATION",
                  "1",
                  "FAKETIME_DONT_FAKE_MONOTONIC",
                  "1",
                  "FAKETIME_FORCE_MONOTONIC_FIX",
                  "0",
                  "FAKETIME_DISABLE_SHM",
                  "1",
                  "NO_FAKE_STAT",
                  "1"))
          .withCommand(
              "run",
              "--state-dir",
              "/state",
              "--record",
              "/machine/recording",
              "/data/sentinel.conf");
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  SmallDisk disk(ContainerNode supervisor) {
    return requireNonNull(disks.get(supervisor.name));
  }

  Path recording(ContainerNode supervisor) {
    return directory.resolve(supervisor.name).resolve("recording");
  }

  /** Offsets the wall clock. The monotonic clock is unaffected, as in an NTP step. */
  void setClock(ContainerNode supervisor, int seconds) throws IOException {
    Path next = Files.writeString(directory.resolve("clock"), String.format("%+d%n", seconds));
    Files.move(
        next, directory.resolve(supervisor.name).resolve("clock"), StandardCopyOption.ATOMIC_MOVE);
  }

  void unmount() throws IOException {
    for (SmallDisk disk : disks.values()) {
      disk.unmount();
    }
  }
}
