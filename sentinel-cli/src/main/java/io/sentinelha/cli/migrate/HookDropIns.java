package io.sentinelha.cli.migrate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/**
 * The systemd drop-ins with which {@code sentinel init} makes a server ask the supervisors before
 * it starts or stops. A Redis Sentinel cannot answer them.
 */
record HookDropIns(Path root) {

  /** systemd reads only files whose names end in ".conf". */
  private static final String DISABLED = ".before-migrate";

  /** The drop-ins that are in effect, or else those that were disabled. */
  List<Path> find(boolean areEnabled) {
    List<Path> found = new ArrayList<>();
    for (String server : List.of("redis", "valkey")) {
      Path directory = root.resolve("etc/systemd/system/" + server + "-server.service.d");
      // A machine that never got the package's upgrade still has the second name.
      for (String name : List.of("00-sentinel-ha.conf", "sentinel-ha.conf")) {
        if (Files.exists(directory.resolve(areEnabled ? name : name + DISABLED))) {
          found.add(directory.resolve(name));
        }
      }
    }
    return found;
  }

  void setEnabled(Path dropIn, boolean isEnabled) throws IOException {
    Path disabled = dropIn.resolveSibling(dropIn.getFileName() + DISABLED);
    Files.move(
        isEnabled ? disabled : dropIn,
        isEnabled ? dropIn : disabled,
        StandardCopyOption.ATOMIC_MOVE);
  }
}
