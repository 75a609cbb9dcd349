package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.ClientCommand;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Consent;
import io.sentinelha.cli.client.MasterName;
import io.sentinelha.cli.client.Progress;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.cli.init.LinkRemoval;
import io.sentinelha.quorum.standby.Generations.Newer;
import io.sentinelha.quorum.standby.GroupRole.Kind;
import io.sentinelha.resp.lines.IoReason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code standby cleanup} command. */
@Command(
    name = "cleanup",
    description = {
      "Removes the link after moving in, and prints the remaining steps.",
      "The group must be a primary. It cannot follow its former source afterwards, so a group with a second site keeps its link."
    },
    exitCodeList = ClientCommand.NO_SUCH_MASTER,
    footer = "  sentinel standby cleanup mymaster --directory orders")
final class CleanupCommand extends ClientCommand {

  @Mixin private MasterName.Required master = new MasterName.Required();

  @Option(
      names = "--directory",
      paramLabel = "DIR",
      description = "The group's directory from 'sentinel init', which loses the link too.")
  private Optional<Path> directory = Optional.empty();

  @Option(names = "--yes", description = "Do not ask.")
  private boolean yes;

  @Option(names = "--dry-run", description = "Check and print the steps, but change nothing.")
  private boolean dryRun;

  @Override
  public Integer call() {
    ModeClient group = new ModeClient(target, master.get(), new Progress(err()));
    List<SupervisorClient> supervisors = group.all();
    ModeStatus status = group.settled();
    if (status.role() != Kind.PRIMARY) {
      throw new CommandFailedException(
          "nothing was changed: "
              + group.name()
              + (status.role().stopsWrites()
                  ? " is a stopped source. Run this command with the new group's profile"
                  : " is a standby, and needs its link. Run 'sentinel standby switchover' first"));
    }
    group.awaitEverywhere(supervisors, Kind.PRIMARY);
    group.awaitMaster();
    check(status).ifPresent(this::warn);
    try {
      remove(supervisors);
      return 0;
    } catch (IOException e) {
      throw new CommandFailedException(
          "cannot use %s (%s); correct that, and run this again"
              .formatted(directory.orElseThrow(), IoReason.of(e)));
    }
  }

  /** Returns a warning about the other site, or fails if that has taken over from this group. */
  static Optional<String> check(ModeStatus status) {
    if (status.link().filter(link -> link.source().isReplica()).isPresent()) {
      return Optional.of(
          "the other site is a standby. Without its link, this group cannot follow that site after a switchover");
    }
    Optional<String> rival =
        status
            .writableSource()
            .map(source ->
                "the source " + source.address() + " takes writes that this group does not get");
    // A group that has never followed may drop its link, whatever the source's past is.
    if (rival.isPresent()
        && status
            .generations()
            .filter(own -> own.own() > 0 && own.newer(status.fields()) == Newer.OTHER_SITE)
            .isPresent()) {
      throw new CommandFailedException(
          "nothing was changed: "
              + rival.get()
              + ", and became the primary later. Check the profile. Otherwise first make one site the standby, or shut one down; see 'sentinel status'");
    }
    return rival.map(text ->
        text
            + ". Check which of them the applications use, because 'sentinel status' cannot report two primaries without the link");
  }

  private void remove(List<SupervisorClient> supervisors) throws IOException {
    Optional<LinkRemoval> files =
        directory.isPresent()
            ? Optional.of(
                new LinkRemoval(
                    directory.get(),
                    master.get(),
                    supervisors.stream().map(each -> each.endpoint().host()).toList()))
            : Optional.empty();
    Optional<String> user = files.flatMap(LinkRemoval::sourceUser);
    String what =
        "the link of "
            + master.get()
            + " from its supervisors"
            + directory.map(path -> " and from " + path).orElse("");
    if (!dryRun) {
      Consent.SCRIPTS_PROCEED.require("this removes " + what, yes);
      supervisors.forEach(each -> each.request("SET", master.get(), "standby-link", ""));
      if (files.isPresent()) {
        files.get().removeFiles();
      }
    }
    report(what, files.map(LinkRemoval::machineCommands).orElse(List.of()), user);
  }

  private void report(String what, List<String> commands, Optional<String> user) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("master", master.get());
    fields.put("commands", commands);
    user.ifPresent(name -> fields.put("sourceUser", name));
    fields.put("dryRun", dryRun);
    printResult(
        (dryRun ? "This would remove " : "Removed ") + what + ".", "StandbyCleanup", fields);
    if (wantsJson()) {
      return;
    }
    if (commands.isEmpty()) {
      out()
          .println(
              """

              1. Remove the standby-port and source-* lines from the proxies, and restart them one at a time.
                 If you deploy the supervisors' files, remove 'sentinel standby-link' from those too.
                 For a group from 'sentinel init', add --directory instead, which prints the commands.\
              """);
    } else {
      out().println("\n1. Remove it from one machine at a time. Each command restarts a proxy:\n");
      commands.forEach(command -> out().println("  " + command));
    }
    out()
        .println(
            "\n2. Shut the source down, unless applications still use it. If it keeps running, "
                + user.map(name -> "delete the user " + name + " there.")
                    .orElse("delete the link's login there, or change its password."));
    out().flush();
  }
}
