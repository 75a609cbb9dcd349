package io.sentinelha.cli.init;

import io.sentinelha.resp.file.BoundedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The machines that have only a proxy, such as an application's. It listens on loopback, and so
 * needs no certificate of its own.
 */
record ProxyMachines(GroupPlan plan, GroupDirectory directory) {

  private static final Pattern MARKER =
      Pattern.compile("# From sentinel init for (\\S+) in group ");

  /** Those of earlier runs, which need the files of a new authority. */
  List<Host> existing() throws IOException {
    List<Host> hosts = new ArrayList<>();
    try (Stream<Path> entries = Files.list(directory.root())) {
      for (Path machine : entries.sorted().toList()) {
        Path config = machine.resolve(MachineFiles.PROXY_CONFIG);
        if (Files.exists(config)
            && !Files.exists(machine.resolve(MachineFiles.SUPERVISOR_CONFIG))) {
          Matcher marker = MARKER.matcher(BoundedFiles.text(config));
          if (marker.lookingAt()) {
            hosts.add(Host.parse(marker.group(1)));
          }
        }
      }
    }
    return hosts;
  }

  void write(List<Host> hosts, Consumer<String> progress) throws IOException {
    for (Host host : hosts) {
      Path target = directory.machine(host);
      progress.accept("Writing " + target);
      GroupDirectory.createDirectory(target);
      if (plan.tls()) {
        GroupDirectory.write(
            target.resolve("ca.crt"),
            BoundedFiles.text(new CertificateAuthority(directory).certificateFile()));
      }
      for (Map.Entry<String, String> file :
          new MachineFiles(plan, directory, host, host, Optional.empty()).proxyOnly().entrySet()) {
        GroupDirectory.write(target.resolve(file.getKey()), file.getValue());
      }
    }
  }
}
