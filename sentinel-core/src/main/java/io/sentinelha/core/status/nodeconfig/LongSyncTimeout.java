package io.sentinelha.core.status.nodeconfig;

import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Precheck;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.ShellCommand;
import io.sentinelha.core.status.nodeconfig.DriftFindings.NodeReplies;
import io.sentinelha.core.status.nodeconfig.SettingDrift.NodeSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds a master that holds the reply to a write for longer than common libraries wait. They send
 * the write again, although the master has applied it.
 *
 * <p>This is a note and no fault: supervisors cannot see the timeouts of applications. Replicas
 * with another value are reported as drift.
 */
final class LongSyncTimeout {

  private static final String WRITES = "sync-replicas-timeout";
  private static final String READS = "sync-reads-timeout";

  /** The default of Redisson, and of go-redis in most releases. */
  private static final int LIBRARY_MILLIS = 3_000;

  private static final String ADVISED_MILLIS = "2000";

  private LongSyncTimeout() {}

  static Optional<Precheck.Item> of(RemedyCommands commands, NodeReplies master) {
    NodeSettings settings = master.settings();
    if (settings.number("sync-replicas") == 0 || settings.number(WRITES) < LIBRARY_MILLIS) {
      return Optional.empty();
    }
    List<ShellCommand> steps = new ArrayList<>();
    // Reads and idle workers keep the wait that they have, if the server knows the directive.
    if (settings.settings().containsKey(READS)
        && settings.number(READS) < settings.number(WRITES)) {
      steps.add(commands.sentinel("set-server", READS, settings.get(WRITES)));
    }
    steps.add(commands.sentinel("set-server", WRITES, ADVISED_MILLIS));
    String text =
        "if the replicas stall, a write waits for up to %s ms (%s). Libraries such as go-redis and"
                .formatted(settings.get(WRITES), WRITES)
            + " Redisson can give up after 3 s and send it again, so it is applied twice";
    Remedy remedy =
        Remedy.of("nothing if every application waits longer. Otherwise fail such writes sooner: ")
            .then(steps.toArray(ShellCommand[]::new));
    return Optional.of(Precheck.Item.ofGroup(FindingCode.LONG_SYNC_TIMEOUT.advice(text, remedy)));
  }
}
