package io.sentinelha.cli.control;

import io.sentinelha.cli.client.ClientCommand;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Durations;
import io.sentinelha.cli.client.MasterName;
import io.sentinelha.cli.client.RemedyConnection;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.cli.client.SupervisorStatus;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.engine.switchover.Objection;
import io.sentinelha.core.engine.switchover.SwitchoverFacts;
import io.sentinelha.core.engine.switchover.SwitchoverPlan;
import io.sentinelha.core.engine.switchover.TargetRequest;
import io.sentinelha.core.engine.switchover.Waiver;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** The {@code switchover} command: a planned change of master that loses no write. */
@Command(
    name = "switchover",
    description = {
      "Makes a replica the master without losing a write, for example before a restart.",
      "",
      "A majority of the supervisors must agree. Writes are paused until the replica"
          + " has caught up; if a step fails before the promotion, they resume on the old"
          + " master. Asks for confirmation on a terminal.",
      "",
      "It refuses if a node could not replicate from the new master (masterauth, masteruser,"
          + " tls-replication, RDB version), or if ACL users differ so that clients could be locked out.",
      "",
      "If the master hangs for longer than the pause, it then acknowledges the blocked"
          + " writes, and they are lost. With write-safety lossless, the bundled server or"
          + " the proxy withholds that acknowledgment."
    },
    exitCodeList = {
      "0:the new master accepts writes, and all other nodes replicate from it",
      "1:rejected or aborted; see standard error. The master is unchanged, unless it has failed or the group is lossless",
      ClientCommand.NO_SUCH_MASTER,
      "4:the supervisor cannot be reached or disconnected; ask another for the master's address",
      "6:the new master accepts writes, but the old one does not reply; it may hang or"
          + " be partitioned",
      "8:the new master accepts writes, but a node does not replicate from it"
    },
    footer = {
      "  sentinel switchover mymaster",
      "  sentinel switchover mymaster --to 10.0.0.6:6379 --timeout 5s --yes"
    })
public final class SwitchoverCommand extends ClientCommand {

  private static final long MARGIN_MILLIS = 30_000;

  @Mixin private MasterName.Required master = new MasterName.Required();

  @Option(
      names = "--to",
      paramLabel = "HOST:PORT",
      description =
          "Replica to promote (default: the best one; among equals, one that passes the checks).")
  private Optional<String> to = Optional.empty();

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "Promote a replica in this zone, instead of --to.")
  private Optional<String> zone = Optional.empty();

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      converter = Durations.Timeout.class,
      description =
          "Timeout for the switch, and again for replication to resume, as in 5s; a bare"
              + " number counts milliseconds (default: 10s)."
              + " Regardless of this, the replica must catch up within half of"
              + " down-after-milliseconds (0.5 to 5 s).")
  private long timeout = 10_000;

  @Option(
      names = "--upgrade",
      description =
          "Accept that the old master cannot load the new master's dump, because you upgrade it"
              + " next. All other checks apply.")
  private boolean upgrade;

  @Option(names = "--force", description = "Switch over even if a check fails.")
  private boolean force;

  @Option(names = "--yes", description = "Do not ask for confirmation.")
  private boolean yes;

  @Override
  public Integer call() {
    String name = master.get();
    TargetRequest wanted = wanted();
    ManualMasterChange change = new ManualMasterChange(target, name, output());
    SupervisorStatus status = target.status(SupervisorClient.FORECAST_TIMEOUT, Optional.of(name));
    RemedyConnection connection = RemedyConnection.of(spec);
    String reach = connection.to(target.address());
    Function<JsonNode, Remedy> remedies = finding -> connection.remedy(finding, target.address());
    SwitchoverFacts facts =
        SwitchoverSurvey.take(target, status.onlyGroup(), remedies).facts(remedies);

    SwitchoverPlan plan = SwitchoverPlan.of(wanted, facts);
    if (plan.isRefused()) {
      change.requireSameMaster();
      throw new CommandFailedException(refusal(plan, facts.master(), reach));
    }
    plan.warnings().forEach(o -> err().println(TextValidator.visible("warning: " + o.text())));
    err().flush();

    Optional<Endpoint> replica = plan.target();
    List<String> request = new ArrayList<>(List.of("SWITCHOVER", name));
    replica.ifPresent(r -> request.addAll(List.of("TO", r.host(), Integer.toString(r.port()))));
    change.confirmPlan(
        replica.map(Endpoint::toString).orElse("The best replica") + " takes over", "what-if", yes);
    change.execute("Switchover", () -> send(target, request, timeout));
    change.verify();
    new ReplicationWait(target, status.onlyGroup(), tooNewForOldMaster(facts), reach)
        .await(timeout);
    return 0;
  }

  /** The request that the options make. */
  TargetRequest wanted() {
    if (to.isPresent() && zone.isPresent()) {
      throw usageError("give either --to or --zone, not both");
    }
    Set<Waiver> waivers = EnumSet.noneOf(Waiver.class);
    if (zone.isEmpty()) {
      // The operator has named the replica, or none confirms writes: let it try to catch up.
      waivers.add(Waiver.UNCONFIRMED_WRITES);
    }
    if (upgrade) {
      waivers.add(Waiver.OLD_MASTER_FORMAT);
    }
    if (force) {
      waivers.add(Waiver.ALL_CHECKS);
    }
    return new TargetRequest(to.map(this::address), zone, Set.of(), waivers);
  }

  private String refusal(SwitchoverPlan plan, Endpoint oldMaster, String reach) {
    String name = RemedyCommands.quote(master.get());
    if (plan.isZoneEmpty()) {
      return "zone '%s' has no replica that replicates and may be promoted; to see the zones, run: sentinel status %s"
          .formatted(TextValidator.printable(zone.orElseThrow()), name);
    }
    StringBuilder text = new StringBuilder("switchover refused; " + plan.refusalText());
    String command = "sentinel switchover " + name + " " + reach + " --to ";
    plan.alternative()
        .map(replica -> RemedyCommands.quote(replica.toString()))
        .ifPresent(replica -> text.append("\nAnother replica passes: " + command + replica));
    if (plan.wouldPassWith(Waiver.OLD_MASTER_FORMAT)) {
      text.append("\nIf you upgrade " + oldMaster + " next, add --upgrade.");
    }
    if (plan.wouldPassWith(Waiver.ALL_CHECKS)) {
      text.append("\nTo switch regardless, add --force.");
    }
    return text.toString();
  }

  /** With --upgrade alone, the replicas whose dump the old master is not expected to load. */
  private Set<String> tooNewForOldMaster(SwitchoverFacts facts) {
    if (!upgrade || force) {
      return Set.of();
    }
    return facts.objections().stream()
        .filter(objection -> objection.is(Objection.Kind.DUMP_FORMAT, facts.master()))
        .flatMap(objection -> objection.master().stream())
        .map(Endpoint::toString)
        .collect(Collectors.toSet());
  }

  private Endpoint address(String text) {
    return Endpoint.parse(text)
        .orElseThrow(() -> usageError("--to must be HOST:PORT: got '" + text + "'"));
  }

  /** Sends the switchover request and waits for its reply. */
  static void send(SupervisorClient target, List<String> request, long timeoutMillis) {
    List<String> arguments = new ArrayList<>(request);
    arguments.addAll(List.of("TIMEOUT", Long.toString(timeoutMillis)));
    target.request(
        Duration.ofMillis(Math.max(0, timeoutMillis)).plusMillis(MARGIN_MILLIS), arguments);
  }
}
