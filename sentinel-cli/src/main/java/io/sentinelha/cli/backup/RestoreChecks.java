package io.sentinelha.cli.backup;

import io.sentinelha.cli.client.Amounts;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.DataGroup;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.server.rdb.RdbVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds out, without changing anything, whether a group can take the contents of a file. */
final class RestoreChecks {

  /**
   * The outcome for a group that can take the file.
   *
   * @param usesParts whether large keys can be sent in parts
   */
  record Verdict(boolean usesParts, List<String> warnings) {}

  /** Values that are decoded in one step: clients notice the first size, supervisors the second. */
  private static final long SLOW_VALUE_BYTES = 9 << 20;

  private static final long BLOCKING_VALUE_BYTES = 32 << 20;

  private final BackupFile file;
  private final BackupContents contents;
  private final RestoreScope scope;
  private final boolean isForced;
  private final List<String> obstacles = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  RestoreChecks(BackupFile file, BackupContents contents, RestoreScope scope, boolean isForced) {
    this.file = file;
    this.contents = contents;
    this.scope = scope;
    this.isForced = isForced;
  }

  /** Fails the command if there is an obstacle. */
  Verdict run(DataGroup group, boolean isDryRun) {
    List<SurveyedNode> nodes = SurveyedNode.all(group);
    WriteTrial trial = new WriteTrial(file, contents, scope, group.master());
    Optional<String> whyNoParts = Optional.empty();
    String step = "the survey of the nodes";
    try {
      whyNoParts = contents.hasLargeKeys() ? whyNoParts(nodes, trial) : Optional.empty();
      whyNoParts
          .filter(_ -> contents.mayBeMisread())
          .map(
              "Valkey 9.1.0 to 9.1.2 can damage the file's lists and streams unless they are sent in parts, but %s. Use another release"
                  ::formatted)
          .ifPresent(obstacles::add);
      LargestRequests requests = contents.largestRequests(whyNoParts.isEmpty());
      for (SurveyedNode node : nodes) {
        step = node.connection().address().toString();
        format(node);
        commands(node);
        limits(node, requests);
        memory(node.connection());
        modules(node.connection(), group.master());
      }
      stalls(requests, whyNoParts.orElse("its type cannot be sent in parts"));
      step = "a trial write to the master " + group.master().address();
      if (obstacles.isEmpty()) {
        trial.requireAccess();
        obstacles.addAll(trial.undecodableTypes(isDryRun));
        if (scope.flushes()) {
          trial.whyNoFlush().ifPresent(obstacles::add);
        }
      }
    } catch (IOException e) {
      throw NodeConnection.failure("nothing was changed: " + step, e);
    }
    if (!obstacles.isEmpty()) {
      throw new CommandFailedException(
          "nothing was changed, because the group cannot take %s:\n  %s"
              .formatted(file.name(), String.join("\n  ", obstacles)));
    }
    group
        .missing()
        .forEach((node, why) -> warnings.add(node + " could not be checked (" + why + ")"));
    if (scope.isEverything() && !contents.file().modulesWithOwnData().isEmpty()) {
      warnings.add(
          "what modules keep outside of keys, such as index definitions, is not restored (%s); %s"
              .formatted(
                  String.join(", ", contents.file().modulesWithOwnData()), BackupFile.BY_FILES));
    }
    return new Verdict(whyNoParts.isEmpty(), warnings);
  }

  private Optional<String> whyNoParts(List<SurveyedNode> nodes, WriteTrial trial)
      throws IOException {
    List<String> commands = new ArrayList<>(List.of("MULTI", "EXEC"));
    contents.sampleCommandsOfParts().forEach(command -> commands.add(command.get(0)));
    for (SurveyedNode node : nodes) {
      List<String> lacking = node.lacking(commands.stream().distinct().toList());
      if (!lacking.isEmpty()) {
        return Optional.of(node.connection().address() + " lacks " + String.join(", ", lacking));
      }
      if (node.skipsTransactionsAtStart()) {
        return Optional.of(
            node.connection().address()
                + " would skip transactions in its append-only file; see 'sentinel status'");
      }
    }
    return trial.whyNoParts();
  }

  /** A replica that cannot decode a replicated RESTORE silently lacks the key. */
  private void format(SurveyedNode node) throws IOException {
    RdbVersion version = contents.file().version();
    node.tooOldFor(version)
        .ifPresent(release ->
            obstacles.add(
                "%s runs %s, which cannot load RDB version %d. Use the server that wrote the file, or a later release of it"
                    .formatted(node.connection().address(), release, version.number())));
  }

  private void commands(SurveyedNode node) throws IOException {
    if (!node.lacking(List.of("RESTORE")).isEmpty()) {
      obstacles.add(
          "RESTORE is renamed or disabled on %s; %s"
              .formatted(node.connection().address(), BackupFile.BY_FILES));
    }
    if (scope.flushes() && !node.lacking(List.of(scope.flushCommand())).isEmpty()) {
      obstacles.add(
          "--replace needs %s on %s: it is renamed or disabled. Add --match '*' to overwrite keys without deleting others"
              .formatted(scope.flushCommand(), node.connection().address()));
    }
  }

  private void limits(SurveyedNode node, LargestRequests requests) {
    Object address = node.connection().address();
    if (node.settings().isEmpty()) {
      warnings.add("the limits of " + address + " are unknown: it refused CONFIG GET");
      return;
    }
    contents.databases().stream()
        .filter(number -> number >= node.limit("databases"))
        .max(Long::compare)
        .ifPresent(number ->
            obstacles.add(
                "%s has no database %d. Raise 'databases' in its configuration file, or choose one with --db"
                    .formatted(address, number)));
    limit(node, "proto-max-bulk-len", requests.longestValue());
    limit(node, "client-query-buffer-limit", requests.longestArgument());
  }

  private void limit(SurveyedNode node, String setting, Optional<LargestRequests.Request> largest) {
    largest
        .filter(request -> request.bytes() > node.limit(setting))
        .ifPresent(request ->
            obstacles.add(
                "%s, more than %s on %s. Raise that setting"
                    .formatted(describe(request), setting, node.connection().address())));
  }

  private static String describe(LargestRequests.Request request) {
    return "the value of %s takes %s"
        .formatted(BackupContents.quoted(request.key()), Amounts.bytes(request.bytes()));
  }

  private void stalls(LargestRequests requests, String whyWhole) {
    List<String> unlessForced = isForced ? warnings : obstacles;
    requests
        .longestArgument()
        .filter(request -> request.bytes() > scope.sizes().replicaBuffer())
        .ifPresent(request ->
            unlessForced.add(
                describe(request)
                    + " in one request, more than client-output-buffer-limit allows a replica."
                    + " Raise that setting, or add --force to accept a full sync"));
    Optional<LargestRequests.Request> largest = requests.mostWork();
    if (largest.isEmpty() || largest.get().bytes() <= SLOW_VALUE_BYTES) {
      return;
    }
    String stall =
        "%s, and the master answers no client while it decodes that, because %s"
            .formatted(describe(largest.get()), whyWhole);
    if (largest.get().bytes() > BLOCKING_VALUE_BYTES && !isForced) {
      obstacles.add(stall + ". To prevent a failover, run 'sentinel pause' first, and add --force");
    } else {
      warnings.add(stall);
    }
  }

  private void memory(NodeConnection node) {
    long limit = node.info().memory().use().limit();
    if (limit == 0) {
      return;
    }
    // How much a replaced key or database frees is unknown, so assume that it frees all.
    long kept = scope.replaces() ? 0 : node.info().memory().dataset();
    long before = scope.isEverything() ? contents.file().usedMemory().orElse(0L) : 0;
    String limitText = "maxmemory on " + node.address() + " is " + Amounts.bytes(limit);
    if (kept + contents.memory() > limit && !isForced) {
      obstacles.add(
          "the data would need at least %s, and %s. Raise it, or add --force to let the server evict keys or stop the restore"
              .formatted(Amounts.bytes(kept + contents.memory()), limitText));
    } else if (before > limit) {
      warnings.add(
          "the server that wrote the file used %s, and %s"
              .formatted(Amounts.bytes(before), limitText));
    }
  }

  /** A replica cannot be probed, so it must have all modules of the master. */
  private void modules(NodeConnection node, NodeConnection master) {
    List<String> lacking = new ArrayList<>(master.info().server().modules());
    lacking.removeAll(node.info().server().modules());
    if (contents.hasModuleValues() && !lacking.isEmpty()) {
      obstacles.add(
          "the file has values of modules, and %s lacks the master's %s. Load the same modules on all nodes"
              .formatted(node.address(), TextValidator.visible(String.join(", ", lacking))));
    }
  }
}
