package io.sentinelha.group;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Assigns ports and writes the configuration files of a loopback group, one directory per node. */
final class LoopbackFiles {

  static final String HOST = "127.0.0.1";

  /** A node's port, directory and configuration file. */
  record NodeFiles(String name, int port, Path home, Path conf) {}

  private final Path directory;
  private final GroupSettings settings;
  private final List<Integer> ports;

  LoopbackFiles(Path directory, GroupSettings settings, int supervisors) {
    this.directory = directory.toAbsolutePath();
    this.settings = settings;
    this.ports = Ports.free(LocalGroup.NODES + supervisors);
  }

  int firstMasterPort() {
    return ports.get(0);
  }

  NodeFiles writeServer(int index) throws IOException {
    return write(
        place("server" + index, index, "server.conf"),
        settings.server(index, HOST + " " + firstMasterPort()));
  }

  NodeFiles writeSupervisor(int index) throws IOException {
    return write(supervisor(index), settings.supervisor(index, HOST + " " + firstMasterPort()));
  }

  NodeFiles supervisor(int index) {
    return place("supervisor" + index, LocalGroup.NODES + index, "sentinel.conf");
  }

  private NodeFiles place(String name, int number, String file) {
    return new NodeFiles(
        name, ports.get(number), directory.resolve(name), directory.resolve(name).resolve(file));
  }

  private static NodeFiles write(NodeFiles place, List<String> more) throws IOException {
    List<String> lines =
        new ArrayList<>(
            List.of(
                "port " + place.port,
                "bind " + HOST,
                "dir '" + place.home.toString().replace("'", "\\'") + "'"));
    lines.addAll(more);
    Files.createDirectories(place.home);
    Files.write(place.conf, lines);
    return place;
  }
}
