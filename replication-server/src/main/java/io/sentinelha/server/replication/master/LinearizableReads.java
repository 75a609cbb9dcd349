package io.sentinelha.server.replication.master;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.server.keyspace.DataSession;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Implements {@code sync-reads} (linearizable reads) by deciding which replies reveal data. {@link
 * SynchronousWrites} holds such a reply until enough replicas have acknowledged a byte that entered
 * the replication stream after the request ran. Those replicas have every write that the request
 * saw, and they still replicated from this master after it ran, so no newer master can have
 * acknowledged a write before it. This is Raft's read index; it depends on no clock.
 */
final class LinearizableReads {

  static final byte[] UNCONFIRMED =
      "-UNCONFIRMED Read not confirmed by enough replicas; this server may no longer be the master\r\n"
          .getBytes(ISO_8859_1);

  /** Function libraries are replicated data, but these commands have no flag that shows it. */
  private static final Set<String> LIBRARY_READS = Set.of("function|list", "function|dump");

  private final BooleanSupplier isReplica;
  private final ReplicationSettings settings;
  private boolean revealsData;

  LinearizableReads(BooleanSupplier isReplica, ReplicationSettings settings) {
    this.isReplica = isReplica;
    this.settings = settings;
  }

  /** Reads on a replica never wait. */
  boolean isOn() {
    return settings.syncReads.value() && !isReplica.getAsBoolean();
  }

  /** A request begins. EXEC after WATCH reveals whether the watched keys have changed. */
  void begins(ServerClient client, Command command) {
    revealsData = isOn() && command.name().equals("exec") && DataSession.of(client).isWatching();
  }

  /** A command runs: the request itself, or a part of its transaction or script. */
  void runs(Command command) {
    revealsData |=
        isOn()
            && (command.has(CommandFlag.READONLY)
                || command.has(CommandFlag.WRITE)
                || command.isScript()
                || LIBRARY_READS.contains(command.fullName()));
  }

  /** Whether the reply to the current request depends on the data. */
  boolean revealsData() {
    return revealsData;
  }
}
