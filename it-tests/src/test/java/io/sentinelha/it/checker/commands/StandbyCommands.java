package io.sentinelha.it.checker.commands;

import io.sentinelha.group.Ports;
import io.sentinelha.it.checker.RuleViolation;
import io.sentinelha.it.checker.commands.GroupFacts.FactKind;
import io.sentinelha.it.checker.commands.OperatorShell.CommandResult;
import io.sentinelha.it.checker.commands.ScheduleStep.StandbyTrip;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Makes the group the standby of a lone server, and then a primary again. */
record StandbyCommands(CheckedGroup group, OperatorShell shell, FactReader reader) {

  private static final String USER = TestPassword.CHECKER;
  private static final String PASSWORD = TestPassword.OLD.of(USER);

  /** Returns the facts that the manual promises: the source's data, and no other change. */
  GroupFacts run(StandbyTrip trip, GroupFacts before) throws IOException, InterruptedException {
    CheckedProcess master = group.get(before.master());
    List<Integer> ports = Ports.free(3);
    Path home = Files.createDirectory(master.directory.resolveSibling("source"));
    CheckedProcess source = source(home, ports.get(0));
    CheckedProcess proxy = proxy(home, ports.get(1), ports.get(2), source);
    // Later steps need the application's keys.
    master.call("SAVE");
    Files.copy(master.directory.resolve("dump.rdb"), home.resolve("dump.rdb"));
    try {
      source.start();
      proxy.start();
      new GroupReadiness(group).awaitListening(source);
      source.call("SET", "only-at-the-source", "1");
      master.call("SET", "discarded", "1");
      require("set %s standby-link 127.0.0.1:" + ports.get(2) + " --all");
      // After an earlier trip, the group is the newer primary.
      require("standby follow %s --discard --force --yes");
      source.call("SET", "after-the-sync", "1");
      if (trip.switchesOver()) {
        Files.writeString(
            Files.createFile(
                home.resolve("profile"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))),
            "server-user %s\nserver-password %s\n".formatted(USER, PASSWORD));
        require("standby switchover %s --yes --source-profile source/profile");
      } else {
        new GroupReadiness(group)
            .await(
                List.of(source),
                () ->
                    GroupReadiness.require(
                        reader.data(master).equals(reader.data(source)), "the head lags"));
        require("standby promote %s --yes");
      }
      return before.replacing(group.shape.nodes(), FactKind.DATA, reader.data(source));
    } finally {
      proxy.kill();
      source.kill();
    }
  }

  private CheckedProcess source(Path home, int port) throws IOException {
    List<String> command =
        new ArrayList<>(CheckedGroup.program(group.shape.servers().get(0), shell.launcher));
    command.add(
        Files.writeString(
                home.resolve("source.conf"),
                "bind 127.0.0.1\nport %d\nsave \"\"\nrepl-diskless-sync-delay 0\nuser default off\nuser %s on >%s ~* &* +@all\n"
                    .formatted(port, USER, PASSWORD))
            .toString());
    return new CheckedProcess("source", port, home, command, Optional.empty());
  }

  private CheckedProcess proxy(Path home, int port, int linkPort, CheckedProcess source)
      throws IOException {
    List<String> lines =
        new ArrayList<>(
            List.of(
                "bind 127.0.0.1",
                "port " + port,
                "master " + GroupShape.MASTER,
                "standby-port " + linkPort,
                "source-server " + source.address(),
                "sentinels "
                    + group.supervisors().stream()
                        .map(CheckedProcess::address)
                        .collect(Collectors.joining(","))));
    List.of("masteruser ", "sentinel-user ", "source-user ")
        .forEach(name -> lines.add(name + USER));
    List.of("masterauth ", "sentinel-pass ", "source-pass ")
        .forEach(name -> lines.add(name + PASSWORD));
    Path file = Files.write(home.resolve("proxy.conf"), lines);
    return new CheckedProcess(
        "proxy",
        port,
        home,
        List.of(shell.launcher.toString(), "proxy", file.toString()),
        Optional.empty());
  }

  private void require(String line) throws IOException, InterruptedException {
    CommandResult result = shell.run(List.of(line.formatted(GroupShape.MASTER).split(" ")));
    if (result.status() != 0) {
      throw new RuleViolation("the command refuses without a reason: " + result.output());
    }
  }
}
