package io.sentinelha.cli.init;

import static io.sentinelha.core.status.RemedyCommands.quote;

import io.sentinelha.core.acl.StandardUser;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the operator runs after {@code init}, for the machines whose files it wrote. */
record NextSteps(
    GroupPlan plan,
    GroupDirectory directory,
    List<Host> machines,
    boolean hasNewTlsFiles,
    Link link,
    boolean hasNewLevel,
    Optional<String> userCommand,
    Optional<String> levelNote,
    List<String> laterCommands) {

  /** What a run has done about the link to a source. */
  enum Link {
    UNCHANGED,
    /** The group is new, so its first files have everything. */
    IN_NEW_GROUP,
    IN_RUNNING_GROUP,
    /** An earlier run has written the link, and printed its steps. */
    NEW_LOGIN
  }

  /** The source gets the link's user first, so that a link which is running never lacks it. */
  List<String> installCommands() {
    return Stream.concat(userCommand.stream(), machineCommands().stream()).toList();
  }

  private List<String> machineCommands() {
    List<String> commands = new ArrayList<>();
    for (Host host : machines) {
      String source = quote(directory.machine(host).toAbsolutePath().normalize().toString());
      String target = host.text().contains(":") ? quote("[" + host + "]:") : host + ":";
      commands.add("scp -rp " + source + " " + target);
      commands.add(
          "ssh -t %s sudo sh %s/%s".formatted(host, host.directoryName(), MachineFiles.SCRIPT));
    }
    return commands;
  }

  List<String> checkCommands() {
    List<String> commands = new ArrayList<>();
    commands.add(
        "export SENTINEL_PROFILE="
            + quote(directory.profile().toAbsolutePath().normalize().toString()));
    if (hasNewTlsFiles && !plan.isBundled()) {
      // Redis and Valkey read the files again only on this command.
      for (Host host : machines.stream().filter(plan.hosts()::contains).toList()) {
        commands.add(
            "sentinel call %s --node %s CONFIG SET tls-cert-file %s/node.crt"
                .formatted(
                    plan.name(),
                    quote(host.withPort(GroupPlan.SERVER_PORT)),
                    plan.server().configDirectory()));
      }
    }
    if (link == Link.IN_RUNNING_GROUP) {
      commands.add(
          "sentinel set %s standby-link %s --all".formatted(plan.name(), GroupPlan.LINK_ADDRESS));
    }
    commands.addAll(laterCommands);
    commands.add("sentinel doctor");
    return commands;
  }

  void print(PrintWriter out) {
    if (link == Link.NEW_LOGIN) {
      out.println(
          "\nThe link has its own user now. Only if a machine has the earlier files, install these:\n");
      machineCommands().forEach(command -> out.println("  " + command));
      return;
    }
    levelNote.ifPresent(out::println);
    boolean hasNewLink = link != Link.UNCHANGED;
    if (userCommand.isPresent()) {
      out.println("\nFirst give the link its user at the source:\n");
      out.println("  " + userCommand.get());
    }
    if (!machines.isEmpty()) {
      boolean needsServer = !plan.isBundled() && plan.hosts().stream().anyMatch(machines::contains);
      String packages = !needsServer ? "package" : "packages " + plan.server() + "-server and";
      out.println(
          hasNewLevel
              ? "\nThe proxies have a wait-replicas line. To let them follow the level, install the files on one machine at a time:\n"
              : "\nEach machine needs the " + packages + " sentinel-ha. Install the files:\n");
      machineCommands().forEach(command -> out.println("  " + command));
    }
    out.println(
        hasNewLevel
            ? laterCommands.isEmpty()
                ? "\nThe running group has the new level. Check it:\n"
                : "\nThen change the running group, and check it:\n"
            : "\nThen check the group. Its members need about 15 s to find each other:\n");
    checkCommands().forEach(command -> out.println("  " + command));
    if (hasNewLink) {
      out.println("\nIf this group is to copy the source, and give up its own data, run:\n");
      out.println("  sentinel standby follow " + plan.name());
    }
    out.println("\n" + howApplicationsConnect());
    if (hasNewLink) {
      out.println(
          "While this group is a standby, they need a login of the source. Afterwards they can use:");
    }
    out.println("  user            " + StandardUser.APP.userName());
    out.println("  password        in " + directory.secretFile(StandardUser.APP.userName()));
    if (plan.tls()) {
      out.println("  CA certificate  " + directory.root().resolve("ca.crt"));
    }
    if (plan.plainProxy()) {
      out.println(
          "Without TLS, they connect to %s:%d on one of the machines."
              .formatted(InitCommand.LOOPBACK, GroupPlan.PLAIN_PROXY_PORT));
    }
    if (directory.hasDefaultUser()) {
      out.println(
          "Without a user name, they send the password in "
              + directory.secretFile(StandardUser.DEFAULT.userName()));
    }
    if (directory.users().contains(StandardUser.MONITOR)) {
      String user = StandardUser.MONITOR.userName();
      out.println(
          "redis_exporter logs in as "
              + user
              + ", with the password in "
              + directory.secretFile(user));
    }
    HelloSecret hellos = new HelloSecret(directory);
    if (!hellos.exists()) {
      out.println("\nThis group does not authenticate its hellos. To turn that on, run:\n");
      out.println("  " + hellos.command(ReplacementStep.TRUST));
    }
    out.println(
        "\nKeep " + directory.root() + " safe: it has all secrets, and adds further machines.");
  }

  /** One proxy's address would fail with its machine. */
  private String howApplicationsConnect() {
    return """
    Applications ask the supervisors for %s: %s
    Without Sentinel support, they use %s:%d on a machine of --proxy-hosts.\
    """
        .formatted(plan.name(), plan.supervisors(), InitCommand.LOOPBACK, GroupPlan.PROXY_PORT);
  }
}
