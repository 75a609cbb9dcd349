package io.sentinelha.cli.backup;

import io.sentinelha.cli.client.Amounts;
import io.sentinelha.cli.client.ClientCommand;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Consent;
import io.sentinelha.cli.client.DataGroup;
import io.sentinelha.cli.client.Durations;
import io.sentinelha.cli.client.GroupAddresses;
import io.sentinelha.cli.client.InterruptHook;
import io.sentinelha.cli.client.MasterName;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.ProgressBar;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.quorum.snapshot.ServerVersion;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.Glob;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code restore} command: loads a backup into a running group, as ordinary writes. */
@Command(
    name = "restore",
    description = {
      "Loads a backup into a running group.",
      "",
      "Verifies the whole file and the nodes' limits first, and then sends each key to the"
          + " master, a large one in parts. Nothing is restarted, and a failover only delays it."
          + " Clients see the data arrive gradually. Keys that have expired are skipped.",
      "",
      "Without --replace or --match, it refuses a group that has keys."
    },
    exitCodeList = {
      "0:every node has the data, and has saved it if it keeps snapshots",
      "1:refused, or stopped early; standard error says whether anything was changed",
      ClientCommand.NO_SUCH_MASTER,
      "6:the whole file was sent, but a replica, a snapshot or some keys are missing"
    },
    footer = {
      "  sentinel restore mymaster backup.rdb --replace",
      "  sentinel restore mymaster backup.rdb --match 'cart:42'",
      "  sentinel restore mymaster saved/appendonlydir --before flush --match '*' --replace",
      "  rclone cat remote:backups/today.rdb | sentinel restore mymaster -"
    })
public final class RestoreCommand extends ClientCommand {

  @Mixin private MasterName.Leading master = new MasterName.Leading();

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      hideParamSyntax = true,
      description =
          "An RDB file, an append-only file or directory, or - for standard input. A file may be"
              + " compressed with gzip, zstd, xz, bzip2 or lz4. All but a plain RDB file need space in TMPDIR.")
  private Optional<String> argument = Optional.empty();

  @Option(
      names = "--replace",
      description =
          "Delete all keys and functions first, or with --db that database's keys. With --match,"
              + " delete nothing, but overwrite the keys that are restored.")
  private boolean replace;

  @Option(
      names = "--match",
      paramLabel = "PATTERN",
      description = "Restore only the keys that match, as for SCAN. Existing keys are kept.")
  private Optional<String> match = Optional.empty();

  @Option(
      names = "--db",
      paramLabel = "N",
      description = "Restore only this database of the file, under the same number.")
  private Optional<Integer> database = Optional.empty();

  @Option(
      names = "--before",
      paramLabel = "flush|TIME",
      converter = AofCut.Converter.class,
      description =
          "Restore an append-only directory as it was before its last FLUSHALL or FLUSHDB, or before"
              + " a time such as 2027-01-31T14:05:00Z.")
  private Optional<AofCut> before = Optional.empty();

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      converter = Durations.LongTimeout.class,
      description =
          "How long to wait for a master that accepts writes, as in 30m; a bare number counts"
              + " milliseconds (default: 5m).")
  private long timeoutMillis = 300_000;

  @Option(
      names = "--force",
      description =
          "Restore even if the data seems to exceed maxmemory, if a value would stall the master,"
              + " if FILE is only one part of an append-only directory, or if a script in it runs for over 5 s.")
  private boolean force;

  @Option(names = "--dry-run", description = "Check and print the plan, but change nothing.")
  private boolean dryRun;

  @Option(names = "--yes", description = "Do not ask before deleting or overwriting data.")
  private boolean yes;

  @Override
  public Integer call() {
    String name = master.get();
    List<String> files = master.following(argument.stream().toList());
    if (files.size() != 1) {
      throw usageError("give one FILE after the master's name");
    }
    if (database.orElse(0) < 0) {
      throw usageError("--db must be 0 or more");
    }
    GroupAddresses addresses = new GroupAddresses(target, name);
    RestoreScope scope;
    SourceGuard guard;
    AofConversion aof;
    // This also finds a wrong name or login before a large file is read.
    try (DataGroup group = DataGroup.connect(addresses)) {
      requirePrimary(group, name);
      List<SurveyedNode> nodes = SurveyedNode.all(group);
      scope = scope(group.master(), nodes);
      guard = SourceGuard.of(files.get(0), nodes);
      aof =
          new AofConversion(
              group.master().info().server().valkeyVersion().isPresent(), force, before, err());
    }
    try (BackupFile file = new RestoreSource(files.get(0), aof, force, err()).open()) {
      BackupContents contents = BackupContents.verify(file, scope, err());
      Checked checked = check(addresses, file, contents, scope);
      if (dryRun) {
        printResult(
            "dry run: nothing was changed",
            "Restore",
            fields(name, contents, new RestoreRun.Result(0, 0, List.of(), List.of())));
        return 0;
      }
      checked.loss.ifPresent(text -> Consent.SCRIPTS_NEED_YES.require(text, yes));
      RestoreRun.Result result = run(addresses, checked.plan, guard.protect());
      guard.release(scope.nowMillis(), err());
      return report(name, contents, result);
    }
  }

  private static void requirePrimary(DataGroup group, String name) {
    Optional<String> role = group.otherRole();
    if (role.isPresent()) {
      throw new CommandFailedException(
          "nothing was changed: %s is a %s, and takes no writes. Restore at the site that is the primary; see 'sentinel status'"
              .formatted(
                  TextValidator.visible(name),
                  role.get().equals("stopped") ? "stopped source" : "standby"));
    }
  }

  private RestoreScope scope(NodeConnection master, List<SurveyedNode> nodes) {
    long micros = master.info().server().timeMicros();
    return new RestoreScope(
        match.map(pattern -> Glob.of(Bytes.utf8(pattern))),
        database,
        replace,
        micros > 0 ? micros / 1_000 : System.currentTimeMillis(),
        RequestSizes.of(
            nodes.stream().map(SurveyedNode::settings).toList(),
            nodes.stream()
                .flatMap(node -> node.connection().info().server().version().stream())
                .anyMatch(ServerVersion::misreadsListpacks)));
  }

  /** A plan, and what it would destroy. */
  private record Checked(RestorePlan plan, Optional<String> loss) {}

  /** Checks the group and prints the plan. */
  private Checked check(
      GroupAddresses addresses, BackupFile file, BackupContents contents, RestoreScope scope) {
    int libraries = scope.isEverything() ? contents.file().libraries().size() : 0;
    try (DataGroup group = DataGroup.connect(addresses)) {
      String where =
          "%s%s (master %s)"
              .formatted(
                  database.map(number -> "database " + number + " of ").orElse(""),
                  TextValidator.visible(addresses.name()),
                  group.master().address());
      ExistingData existing = ExistingData.on(group.master(), scope);
      if (contents.keys() == 0 && (existing.keys() > 0 || !scope.isEverything())) {
        throw new CommandFailedException(
            "nothing was changed: %s has no keys%s%s"
                .formatted(
                    file.name(),
                    scope.isEverything() ? "" : " that --match and --db select",
                    contents.expired() == 0 ? "" : ", except " + contents.expired() + " expired"));
      }
      boolean collides = existing.keys() > 0 || (libraries > 0 && existing.libraries() > 0);
      if (!replace && match.isEmpty() && collides) {
        throw new CommandFailedException(
            "nothing was changed: %s already has %s. Add --replace to delete them, or --match '*' to restore only the missing keys"
                .formatted(where, amount(existing.keys(), existing.libraries())));
      }
      List<String> lines = new ArrayList<>();
      lines.add(file.original().orElseGet(() -> describe(file, contents)));
      RestoreChecks.Verdict verdict =
          new RestoreChecks(file, contents, scope, force).run(group, dryRun);
      verdict.warnings().forEach(warning -> lines.add("warning: " + warning));
      Optional<String> loss = Optional.empty();
      if (scope.flushes() && !existing.isEmpty()) {
        loss = Optional.of("this deletes " + existing + " in " + where);
        lines.add("will delete " + existing + " in " + where);
      } else if (replace && existing.keys() > 0) {
        loss = Optional.of("this overwrites up to " + amount(contents.keys(), 0) + " in " + where);
      }
      lines.add(
          "will restore %s into %s; clients see the data arrive gradually"
              .formatted(amount(contents.keys(), libraries), where));
      lines.forEach(err()::println);
      err().flush();
      return new Checked(new RestorePlan(file, contents, scope, verdict.usesParts()), loss);
    } catch (IOException e) {
      throw NodeConnection.failure("nothing was changed: the master", e);
    }
  }

  private static String amount(long keys, int libraries) {
    return Amounts.keys(keys) + (libraries == 0 ? "" : " and " + Amounts.libraries(libraries));
  }

  private static String describe(BackupFile file, BackupContents contents) {
    return "%s: %s, RDB version %d%s, %s"
        .formatted(
            file.name(),
            Amounts.bytes(file.size()),
            contents.file().version().number(),
            contents
                .file()
                .createdAtSeconds()
                .map(seconds -> ", written " + Instant.ofEpochSecond(seconds))
                .orElse(""),
            contents.file().hasChecksum() ? "checksum verified" : "without a checksum");
  }

  private RestoreRun.Result run(
      GroupAddresses addresses, RestorePlan plan, Optional<Path> keptSource) {
    try (ProgressBar bar = ProgressBar.of(err(), "restoring", plan.file().size())) {
      RestoreRun run =
          new RestoreRun(plan, keptSource, addresses, Duration.ofMillis(timeoutMillis), bar);
      InterruptHook hook = InterruptHook.install(() -> bar.note(run.incomplete()));
      try {
        return run.run();
      } finally {
        hook.remove();
      }
    }
  }

  private int report(String name, BackupContents contents, RestoreRun.Result result) {
    StringBuilder line = new StringBuilder("restored " + Amounts.keys(result.restored()));
    if (contents.expired() > 0) {
      line.append("; skipped ").append(Amounts.keys(contents.expired())).append(" that expired");
    }
    if (result.kept() > 0) {
      line.append("; kept ").append(Amounts.keys(result.kept())).append(" that existed");
    }
    printResult(line.toString(), "Restore", fields(name, contents, result));
    result.problems().forEach(problem -> err().println("warning: " + problem));
    return result.problems().isEmpty() ? 0 : CommandFailedException.IN_DOUBT;
  }

  private Map<String, Object> fields(
      String name, BackupContents contents, RestoreRun.Result result) {
    Map<String, Object> fields = new HashMap<>();
    fields.put("name", name);
    fields.put("dryRun", dryRun);
    fields.put("keys", contents.keys());
    fields.put("expired", contents.expired());
    fields.put("restored", result.restored());
    fields.put("kept", result.kept());
    fields.put("problems", result.problems());
    return fields;
  }
}
