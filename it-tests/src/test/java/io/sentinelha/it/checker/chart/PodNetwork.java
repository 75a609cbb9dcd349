package io.sentinelha.it.checker.chart;

import io.sentinelha.it.NamespaceNetwork;
import io.sentinelha.it.NamespaceNetwork.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A network namespace for each pod, and a hosts file in place of the cluster's DNS. */
final class PodNetwork implements AutoCloseable {

  private static final String WITH_HOSTS =
      "mount --bind \"$0/hosts\" /etc/hosts && mount --bind \"$0/nsswitch.conf\" /etc/nsswitch.conf && exec \"$@\"";

  private final NamespaceNetwork network = new NamespaceNetwork();
  private final Map<String, Host> names = new LinkedHashMap<>();
  private final Path directory;
  final Host jobs;

  PodNetwork(Path directory) throws IOException {
    this.directory = directory;
    Files.writeString(directory.resolve("nsswitch.conf"), "hosts: files\n");
    // A subnet counts as taken only once it has a host.
    synchronized (PodNetwork.class) {
      network.open();
      jobs = network.addHost();
    }
  }

  Host addHost(String... hostNames) throws IOException {
    Host host = network.addHost();
    Stream.of(hostNames).forEach(name -> names.put(name, host));
    return host;
  }

  /** Lets only these names resolve. The file is mounted, so it is overwritten in place. */
  void publish(Predicate<String> exists) throws IOException {
    StringBuilder lines = new StringBuilder("127.0.0.1 localhost\n");
    names.forEach((name, host) ->
        lines.append((exists.test(name) ? " " : "#") + host.inside() + " " + name + "\n"));
    Files.writeString(directory.resolve("hosts"), lines, StandardOpenOption.CREATE);
  }

  /** What precedes a command that is to run on a host. */
  List<String> enter(Host host) {
    return List.of("ip", "netns", "exec", host.namespace(), "sh", "-c", WITH_HOSTS, "" + directory);
  }

  @Override
  public void close() throws IOException {
    network.remove();
  }
}
