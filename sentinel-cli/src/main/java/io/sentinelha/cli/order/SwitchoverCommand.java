package io.sentinelha.cli.order;

import io.sentinelha.cli.base.ClientCommand;
import io.sentinelha.cli.base.Target;
import io.sentinelha.cli.order.ReplicationChecks.Waiver;
import io.sentinelha.core.engine.Endpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The {@code switchover} command: a planned change of master that loses no write. */
@Command(
    name = "switchover",
    mixinStandardHelpOptions = false,
    description = {
      "Makes a replica the master without losing a write, for example before a restart.",
      "",
      "A majority of the supervisors must agree. Writes pause until the replica has all of them; if"
          + " anything goes wrong before it is promoted, they go on as before. On a terminal it asks"
          + " first.",
      "",
      "It refuses if a node could not replicate from the new master (masterauth, masteruser,"
          + " tls-replication, RDB version), or if ACL users differ so that clients could be locked out.",
      "",
      "Unless it is a bundled server with write-safety lossless, a master that hangs for longer than the"
          + " pause acknowledges the waiting writes when it wakes, and those are lost."
    },
    exitCodeList = {
      "0:done: the new master takes writes, and the old one and the other replicas replicate from it",
      "1:refused or given up; the reason is on standard error. The old master stays one, unless it has failed",
      "2:wrong usage of the command line",
      "3:no master of that name is watched",
      "4:no supervisor answers at that address, or it went meanwhile: ask another where the master is",
      "6:the new master takes writes, but the old one does not answer: it may hang or be cut off",
      "7:the supervisor wants a password, or another one",
      "8:the new master takes writes, but a node does not replicate from it"
    },
    footer = {
      "  sentinel switchover mymaster",
      "  sentinel switchover mymaster --to 10.0.0.6:6379 --timeout 5000 --yes"
    })
public final class SwitchoverCommand extends ClientCommand {

  private static final long MARGIN_MILLIS = 30_000;

  @Parameters(paramLabel = "NAME", description = "The master's name.")
  private String name = "";

  @Option(names = "--to", paramLabel = "HOST:PORT", description = "Which replica (the best one).")
  private Optional<String> to = Optional.empty();

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "A replica in this zone, instead of --to.")
  private Optional<String> zone = Optional.empty();

  @Option(
      names = "--timeout",
      paramLabel = "MILLIS",
      description =
          "For the switch, and again for replication to resume (${DEFAULT-VALUE}). The replica has half of down-after-milliseconds"
              + " (0.5 to 5 s) to catch up, whatever this says.")
  private long timeout = 10_000;

  @Option(
      names = "--upgrade",
      description =
          "Accept that the old master cannot load the new master's dump, because you upgrade it"
              + " next. All other checks apply.")
  private boolean upgrade;

  @Option(names = "--force", description = "Switch although a check fails.")
  private boolean force;

  @Option(names = "--yes", description = "Do not ask.")
  private boolean yes;

  @Override
  public Integer call() {
    if (to.isPresent() && zone.isPresent()) {
      throw new ParameterException(spec.commandLine(), "give either --to or --zone, not both");
    }
    Optional<Endpoint> wanted =
        to.map(this::address).or(() -> zone.map(z -> ZoneTarget.find(target, name, z)));
    Handover handover = new Handover(target, name, out());
    ReplicationChecks checks =
        new ReplicationChecks(
            target, name, force ? Waiver.ALL : upgrade ? Waiver.UPGRADE : Waiver.NONE);
    Optional<Endpoint> replica = checks.approve(wanted, spec.commandLine().getErr());
    List<String> order = new ArrayList<>(List.of("SWITCHOVER", name));
    replica.ifPresent(r -> order.addAll(List.of("TO", r.host(), Integer.toString(r.port()))));
    handover.propose(
        replica.map(Endpoint::toString).orElse("The best replica") + " takes over", yes);
    handover.carryOut("Switchover", () -> give(target, order, timeout));
    handover.verify();
    checks.verify(timeout);
    return 0;
  }

  private Endpoint address(String text) {
    return Endpoint.parse(text)
        .orElseThrow(
            () ->
                new ParameterException(
                    spec.commandLine(), "--to must be HOST:PORT: got '" + text + "'"));
  }

  /** Sends the switchover request and waits for its reply. */
  static void give(Target target, List<String> order, long timeoutMillis) {
    List<String> words = new ArrayList<>(order);
    words.addAll(List.of("TIMEOUT", Long.toString(timeoutMillis)));
    target.ask(Duration.ofMillis(Math.max(0, timeoutMillis)).plusMillis(MARGIN_MILLIS), words);
  }
}
