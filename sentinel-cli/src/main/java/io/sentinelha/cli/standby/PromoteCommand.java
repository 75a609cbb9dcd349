package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.Amounts;
import io.sentinelha.cli.client.ClientCommand;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Consent;
import io.sentinelha.cli.client.MasterName;
import io.sentinelha.cli.client.Progress;
import io.sentinelha.core.engine.PromotionRisk;
import io.sentinelha.core.status.RoughDuration;
import io.sentinelha.quorum.standby.GroupRole.Kind;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code standby promote} command. */
@Command(
    name = "promote",
    description = {
      "Makes a standby a primary without its source, after a disaster or for a drill.",
      "The source is not stopped, and its last writes may be missing. If it still works, use"
          + " 'standby switchover'. At a source that a switchover has stopped, this command lets"
          + " it take writes again."
    },
    exitCodeList = {
      ClientCommand.NO_SUCH_MASTER,
      "6:the role may or may not have changed; run the command again"
    },
    footer = "  sentinel standby promote mymaster --yes")
final class PromoteCommand extends ClientCommand {

  @Mixin private MasterName.Required master = new MasterName.Required();

  @Option(names = "--yes", description = "Do not ask.")
  private boolean yes;

  @Option(
      names = "--force",
      description = "Promote although that erases a node that may have later data.")
  private boolean isForced;

  @Option(names = "--dry-run", description = "Say what may be lost, but change nothing.")
  private boolean dryRun;

  @Override
  public Integer call() {
    ModeClient group = new ModeClient(target, master.get(), new Progress(err()));
    ModeStatus status = group.settled();
    if (status.role() == Kind.PRIMARY) {
      if (!dryRun) {
        ServerStop.resumeScriptsOf(group, this::warn);
      }
      return report(
          group.name() + " is a primary already; its master is " + group.awaitMaster() + ".",
          status);
    }
    PromotionRisk copies = requireNoConflict(status);
    String risk =
        Stream.of(
                risk(status),
                size(status),
                copies.warning(),
                copies.conflict().isEmpty() ? "" : "With --force, " + copies.conflict())
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining(". "));
    if (status.role().followsSource()) {
      AffectedClients.of(group).byPromotion().ifPresent(this::warn);
    }
    if (dryRun) {
      return report(group.name() + " would become a primary, although " + risk + ".", status);
    }
    Consent.SCRIPTS_NEED_YES.require(risk, yes);
    requireNoConflict(group.status()); // A node may have returned during the question.
    if (group.change(status, Kind.PRIMARY).role() != Kind.PRIMARY) {
      throw new CommandFailedException("another command has changed the role meanwhile");
    }
    String head = group.awaitMaster();
    ServerStop.resumeScriptsOf(group, this::warn);
    if (yes) {
      warn(risk); // Otherwise the question has said it.
    }
    return report(group.name() + " is a primary; its master is " + head + ".", status);
  }

  private PromotionRisk requireNoConflict(ModeStatus status) {
    PromotionRisk copies = PromotionRisk.of(status.fields());
    if (!copies.conflict().isEmpty() && !isForced) {
      throw new CommandFailedException(
          "nothing was changed: %s. Read some recent keys on each node. To keep another node's data, first make it the head with 'sentinel switchover %s --to HOST:PORT'. Then run this command with --force"
              .formatted(copies.conflict(), master.get()));
    }
    return copies;
  }

  static String risk(ModeStatus status) {
    if (status.role().stopsWrites()) {
      return "a switchover has stopped this group, and "
          + status
              .writableSource()
              .map(other ->
                  "the other site's master %s is a primary now. Both sites then take writes, and this one lacks the other's. To go back without a loss, use 'standby follow --discard' and then 'standby switchover' instead"
                      .formatted(other.address()))
              .orElse("its standby may have newer data and take writes too");
    }
    String state;
    if (status.role().mayDiscardData()) {
      state = "the standby has not finished the sync that 'follow' began";
    } else if (status.completeMillis() < 0) {
      state = "the age of the standby's data is unknown";
    } else {
      state =
          "the standby last had all of the source's data "
              + RoughDuration.of(status.completeMillis())
              + " ago";
    }
    if (status.link().filter(link -> link.source().isStopped()).isPresent()) {
      return state + ". A switchover has stopped the source";
    }
    // In a silent network, the head's link stays up for a minute, so it proves nothing.
    return state
        + ", and the source has not been stopped: if it still runs or returns, it takes writes that this group never gets";
  }

  /** Empty if the supervisor does not say. */
  static String size(ModeStatus status) {
    long keys = Long.parseLong(status.fields().getOrDefault("promotion-keys", "-1"));
    long most = Long.parseLong(status.fields().getOrDefault("most-keys", "0"));
    if (keys < 0) {
      return "";
    }
    long evicted = Long.parseLong(status.fields().getOrDefault("evicted-bytes", "0"));
    String count =
        Amounts.keys(keys) + (most > keys ? ", and the standby has had " + Amounts.keys(most) : "");
    long lacking = Long.parseLong(status.fields().getOrDefault("lacking-bytes", "0"));
    if (lacking > 0) {
      return "The promotion keeps %s. But the data exceeds maxmemory by %s, so the new master refuses writes until you raise that limit with 'sentinel set-server'"
          .formatted(count, Amounts.bytes(lacking));
    }
    return evicted == 0
        ? "The promotion keeps " + count
        : "The new master begins with %s. But the data exceeds maxmemory by %s, so it may evict keys at once. To keep them, raise that limit with 'sentinel set-server' before the promotion"
            .formatted(count, Amounts.bytes(evicted));
  }

  private int report(String line, ModeStatus before) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("master", master.get());
    fields.put("formerRole", before.role().wireName());
    if (before.role().followsSource() && before.completeMillis() >= 0) {
      fields.put("completeMillisAgo", before.completeMillis());
    }
    fields.put("dryRun", dryRun);
    printResult(line, "StandbyPromotion", fields);
    return 0;
  }
}
