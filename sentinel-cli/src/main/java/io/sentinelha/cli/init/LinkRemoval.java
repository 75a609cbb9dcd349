package io.sentinelha.cli.init;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.resp.file.BoundedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Takes a link out of the directory of {@code init}, and says how to take it off the machines. */
public final class LinkRemoval {

  private final GroupDirectory directory;
  private final GroupPlan plan;

  /**
   * Fails unless {@code init} wrote the directory for this group.
   *
   * @param supervisors their hosts, because two sites usually have the same name
   */
  public LinkRemoval(Path root, String name, List<String> supervisors) throws IOException {
    this.directory = new GroupDirectory(root);
    this.plan =
        (Files.exists(directory.profile()) ? directory.readPlan() : Optional.<GroupPlan>empty())
            .filter(saved -> saved.name().equals(name))
            .orElseThrow(() ->
                new CommandFailedException(
                    "nothing was changed: %s is not the directory that 'sentinel init' wrote for %s"
                        .formatted(root, name)));
    if (plan.hosts().stream().map(Host::text).noneMatch(supervisors::contains)) {
      throw new CommandFailedException(
          "nothing was changed: %s is the directory of another group. It has none of this group's machines (%s). Correct --directory or the profile, or omit --directory"
              .formatted(root, String.join(", ", supervisors)));
    }
  }

  /** The link's own user at the source, if it has one. */
  public Optional<String> sourceUser() {
    return Files.exists(directory.secretFile(LinkOptions.PASSWORD))
        ? Optional.of(LinkUser.nameIn(plan))
        : Optional.empty();
  }

  /** Afterwards no run of {@code init} or of a machine's script installs the link again. */
  public void removeFiles() throws IOException {
    for (Host host : plan.hosts()) {
      Path machine = directory.machine(host);
      for (String name : LinkOptions.FILES) {
        Files.deleteIfExists(machine.resolve(name));
      }
      Path config = machine.resolve(MachineFiles.SUPERVISOR_CONFIG);
      if (Files.exists(config)) {
        GroupDirectory.write(
            config, BoundedFiles.text(config).replaceAll("(?m)^sentinel standby-link .*\\R?", ""));
      }
    }
    new GroupWriter(plan, directory, line -> {}).saveLink(Map.of());
  }

  /** One for each machine. It can be repeated, and needs no copy of the group's secrets. */
  public List<String> machineCommands() {
    String script =
        String.join(
            " && ",
            "cd " + MachineFiles.OWN_DIRECTORY,
            "sed -i -e /^include.link.conf/d -e /^sentinel.standby-link/d proxy.conf sentinel.conf",
            "rm -f " + String.join(" ", LinkOptions.FILES),
            "rm -f replaced/*/*/link.conf replaced/*/*/source*",
            "systemctl restart sentinel-ha-proxy");
    return plan.hosts().stream()
        .map(host -> "ssh -t %s \"sudo sh -c '%s'\"".formatted(host, script))
        .toList();
  }
}
