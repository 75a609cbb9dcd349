package io.sentinelha.cli.backup;

import static java.util.Objects.requireNonNull;

import io.sentinelha.cli.client.Amounts;
import io.sentinelha.cli.client.ClientCommand;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Connection;
import io.sentinelha.cli.client.Consent;
import io.sentinelha.cli.client.DataGroup;
import io.sentinelha.cli.client.GroupAddresses;
import io.sentinelha.cli.client.MasterName;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.ProgressBar;
import io.sentinelha.cli.client.Terminal;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.ListedReplica;
import io.sentinelha.core.engine.NodeFacts;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.resp.file.AtomicFile;
import io.sentinelha.resp.file.FileOps;
import io.sentinelha.resp.lines.IoReason;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code backup} command: saves a replica's snapshot as an RDB file. */
@Command(
    name = "backup",
    description = {
      "Saves a snapshot of a group's data as an RDB file.",
      "",
      "The snapshot comes from a replica that has every write made before the command started."
          + " The file gets its name only after it has been verified, and only its owner may"
          + " read a new file. On the data nodes, the user needs INFO, REPLCONF and SYNC."
    },
    exitCodeList = {"0:the backup is complete and verified", ClientCommand.NO_SUCH_MASTER},
    footer = {
      "  sentinel backup mymaster backup.rdb",
      "  sentinel backup mymaster /var/backups/redis --keep 7",
      "  sentinel backup mymaster - | rclone rcat remote:backups/today.rdb"
    })
public final class BackupCommand extends ClientCommand {

  private static final Duration CATCH_UP = Duration.ofSeconds(10);

  @Mixin private MasterName.Leading master = new MasterName.Leading();

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      hideParamSyntax = true,
      description = "The file to write, or - for standard output. With --keep, a directory.")
  private Optional<String> argument = Optional.empty();

  @Option(
      names = "--from",
      paramLabel = "HOST:PORT",
      description = "Take the snapshot from this node, even if it is the master or lags behind.")
  private Optional<String> from = Optional.empty();

  @Option(
      names = "--keep",
      paramLabel = "COUNT",
      description =
          "Write NAME-DATE-TIME.rdb in the directory, with the time in UTC. Then delete the oldest"
              + " such files, so that this many remain.")
  private Optional<Integer> keep = Optional.empty();

  @Option(names = "--yes", description = "Replace an existing file without asking.")
  private boolean yes;

  @Option(
      names = "--force",
      description =
          "Replace a file that is no RDB file, and do not spare an older backup that has far more keys"
              + " or an older format.")
  private boolean force;

  @Override
  public Integer call() {
    String name = master.get();
    List<String> files = master.following(argument.stream().toList());
    if (files.size() != 1) {
      throw usageError("give one FILE after the master's name");
    }
    Optional<BackupDirectory> series = keep.map(count -> series(files.get(0), name, count));
    String file = series.map(s -> s.fileFor(Instant.now()).toString()).orElse(files.get(0));
    boolean isStream = file.equals("-");
    if (isStream && (wantsJson() || Terminal.console().isPresent())) {
      throw usageError("with -, redirect standard output to a file or a pipe, and omit --json");
    }
    Optional<Path> path = isStream ? Optional.empty() : Optional.of(destination(file));
    GroupAddresses addresses = new GroupAddresses(target, name);
    Optional<Endpoint> named = from.map(text -> named(addresses, text));
    BackupWorth worth = new BackupWorth(survey(addresses));
    Endpoint source = named.orElseGet(() -> currentReplica(addresses, worth));
    SnapshotDownload.Result result;
    try {
      result =
          path.isPresent()
              ? save(
                  source,
                  path.get(),
                  series.flatMap(s -> s.previous(Path.of(file))).orElse(path.get()),
                  worth)
              : download(source, new FileOutputStream(FileDescriptor.out));
    } catch (UncheckedIOException e) {
      throw cannotWrite(isStream ? "standard output" : file, requireNonNull(e.getCause()));
    } catch (IOException e) {
      throw cannotWrite(file, e);
    }
    result
        .version()
        .flatMap(worth::whyUnloadable)
        .ifPresent(why ->
            err()
                .println(
                    "warning: this backup cannot be restored yet: "
                        + why
                        + ". For one that can, add --from with that node"));
    report(name, source, file, result);
    Path made = Path.of(file);
    series.ifPresent(directory ->
        directory.keep(keep.orElseThrow(), made, old -> whyKeep(old, made, worth), err()));
    return 0;
  }

  private BackupDirectory series(String directory, String name, int count) {
    if (count < 1 || !Files.isDirectory(Path.of(directory))) {
      throw usageError(
          "--keep needs a COUNT of at least 1, and an existing directory instead of FILE");
    }
    return new BackupDirectory(Path.of(directory), name);
  }

  private Path destination(String file) {
    Path path = Path.of(file).toAbsolutePath();
    if (!Files.exists(path)) {
      return path;
    }
    if (!Files.isRegularFile(path)) {
      throw usageError("'" + file + "' is not a regular file: name one, or - for standard output");
    }
    if (!force && BackupWorth.isForeign(path)) {
      throw kept(path, "it is not an RDB file");
    }
    Consent.SCRIPTS_NEED_YES.require("this replaces the file " + TextValidator.visible(file), yes);
    try {
      return path.toRealPath();
    } catch (IOException e) {
      throw cannotWrite(file, e);
    }
  }

  private static CommandFailedException kept(Path path, String why) {
    return new CommandFailedException(
        TextValidator.visible(
            "no backup was made, and %s was kept, because %s. Back up elsewhere, move that file away, or add --force"
                .formatted(path, why)));
  }

  private Endpoint named(GroupAddresses addresses, String text) {
    Endpoint node =
        Endpoint.parse(text)
            .orElseThrow(() -> usageError("--from must be HOST:PORT: got '" + text + "'"));
    if (!node.equals(addresses.master()) && !addresses.nodes().contains(node)) {
      throw new CommandFailedException(
          node + " is not a node of this group; 'sentinel status' lists their addresses");
    }
    return node;
  }

  /** The INFO reply of each node that answers. With --from, even the master may be down. */
  private Map<Endpoint, NodeFacts> survey(GroupAddresses addresses) {
    Set<Endpoint> all = new LinkedHashSet<>(List.of(addresses.master()));
    all.addAll(addresses.nodes());
    Map<Endpoint, NodeFacts> replies = new LinkedHashMap<>();
    all.forEach(address -> info(address).ifPresent(info -> replies.put(address, info)));
    return replies;
  }

  private Optional<NodeFacts> info(Endpoint address) {
    try (NodeConnection node = target.openDataNode(address)) {
      return Optional.of(node.info());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static Endpoint currentReplica(GroupAddresses addresses, BackupWorth worth) {
    try (DataGroup group = DataGroup.connect(addresses)) {
      ReplicationPosition now = ReplicationPosition.of(group.master().info());
      List<String> reasons = new ArrayList<>();
      group.missing().forEach((node, why) -> reasons.add("\n  " + node + ": " + why));
      List<NodeConnection> candidates = new ArrayList<>(group.replicas());
      // Prefer a format that all nodes load, then a replica that can begin at once, and then spare
      // the replicas that may be promoted.
      candidates.sort(
          Comparator.comparing((NodeConnection node) -> !worth.allLoadSnapshotOf(node.info()))
              .thenComparing(BackupCommand::isBusy)
              .thenComparing(node -> node.info().upstream().priority().orElse(0) != 0));
      for (NodeConnection replica : candidates) {
        try {
          if (now.awaitOn(replica, CATCH_UP)) {
            return replica.address();
          }
          reasons.add("\n  " + replica.address() + ": it lacks the master's latest writes");
        } catch (IOException e) {
          reasons.add("\n  " + replica.address() + ": " + Connection.reason(e));
        }
      }
      if (group.standbyLink().isPresent() && !group.master().info().upstream().link().isUp()) {
        throw new CommandFailedException(
            "no backup was made: a standby's servers send no snapshot while its link is down. Run"
                + " BGSAVE on "
                + group.master().address()
                + " and copy its file, or see 'sentinel status'");
      }
      throw new CommandFailedException(
          "no backup was made, because no replica is current.%s\nTo take it from the master, add --from %s"
              .formatted(String.join("", reasons), group.master().address()));
    }
  }

  /** A server makes one snapshot at a time, and one for a standby can take hours. */
  private static boolean isBusy(NodeConnection node) {
    return node.info().persistence().snapshots().isSaving() || sendsSnapshot(node);
  }

  private static boolean sendsSnapshot(NodeConnection node) {
    return node.info().replication().listed().stream()
        .anyMatch(line -> line.state() == ListedReplica.State.AWAITS_SNAPSHOT);
  }

  private SnapshotDownload.Result save(Endpoint source, Path path, Path previous, BackupWorth worth)
      throws IOException {
    try (PartialBackup partial = new PartialBackup(path)) {
      SnapshotDownload.Result result = download(source, partial.output());
      // After a loss of data, a scheduled or mistyped backup would destroy the only remedy.
      if (!force && result.keys().equals(Optional.of(0L)) && BackupWorth.mayHaveKeys(previous)) {
        throw kept(previous, "it has keys and the group has none");
      }
      Optional<String> reason = whyKeep(path, partial.path(), worth);
      Path aside = path.resolveSibling(path.getFileName() + ".previous");
      if (reason.isPresent() && worth.whyKeep(aside, path).isEmpty()) {
        FileOps.DISK.copyAttributes(partial.path(), path);
        AtomicFile.commit(path, aside);
        err()
            .println(
                TextValidator.visible(
                    "warning: kept the former file as %s, because %s"
                        .formatted(aside, reason.get())));
      }
      new AtomicFile(FileOps.DISK, path, true).replaceWith(partial.path());
      return result;
    } catch (AtomicFile.StepFailed e) {
      throw e.error;
    }
  }

  private Optional<String> whyKeep(Path older, Path newer, BackupWorth worth) {
    return force ? Optional.empty() : worth.whyKeep(older, newer);
  }

  private SnapshotDownload.Result download(Endpoint source, OutputStream out) {
    try (NodeConnection node = target.openDataNode(source)) {
      if (sendsSnapshot(node)) {
        warn(source + " is making a snapshot for a replica or a standby, so the backup may wait");
      }
      SnapshotDownload download;
      try (ProgressBar waiting = ProgressBar.of(err(), "waiting for " + source, 0)) {
        download = SnapshotDownload.request(node, () -> waiting.update(0));
      }
      try (ProgressBar bar = ProgressBar.of(err(), "receiving", download.size())) {
        return download.copyTo(out, bar::update);
      }
    } catch (IOException e) {
      throw NodeConnection.failure("no backup was made: " + source, e);
    }
  }

  private static CommandFailedException cannotWrite(String file, IOException e) {
    return new CommandFailedException(
        TextValidator.visible("no backup was made: cannot write " + file + ": " + IoReason.of(e)));
  }

  private void report(String name, Endpoint source, String file, SnapshotDownload.Result result) {
    if (result.keys().isEmpty()) {
      err()
          .println(
              "warning: the backup is intact, but 'sentinel restore' of this release cannot read"
                  + " it; a server can start from it");
    }
    String line =
        "backed up %s from %s: %s%s"
            .formatted(
                name,
                source,
                result.keys().map(keys -> Amounts.keys(keys) + ", ").orElse(""),
                Amounts.bytes(result.bytes()));
    if (file.equals("-")) {
      err().println(TextValidator.visible(line));
      return;
    }
    Map<String, Object> fields = new HashMap<>();
    fields.putAll(Map.of("name", name, "source", source.toString(), "file", file));
    fields.put("bytes", result.bytes());
    result.keys().ifPresent(keys -> fields.put("keys", keys));
    printResult(line + " in " + file, "Backup", fields);
  }
}
