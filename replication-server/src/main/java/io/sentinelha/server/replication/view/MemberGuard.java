package io.sentinelha.server.replication.view;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandGuard;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.keyspace.DataSession;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a member's rank true of its data: they change only through the replication stream, and stay
 * in the directory that has its promise.
 */
public record MemberGuard(LosslessParticipant participant) {

  private static final String LEAVE = ". Remove it from its group first";
  private static final CommandError RELOAD =
      CommandError.of(
          "ERR this would change the data of a lossless group's member without replicating that"
              + LEAVE);
  private static final CommandError DIRECTORY =
      CommandError.of(
          "ERR a lossless group's member cannot change dir while it runs. Stop it, and move its files");
  private static final CommandError TRANSACTION =
      CommandError.of(
          "ERR in a lossless group, a transaction cannot both change the role and access data");

  private static final List<String> LOCAL_CHANGES = List.of("RELOAD", "LOADAOF", "POPULATE");
  private static final Set<String> ROLE_CHANGES = Set.of("replicaof", "slaveof", "failover");

  public static void register(
      DataCommandRegistry registry, ReplicationSettings settings, LosslessParticipant participant) {
    CommandGuard.Switch guard =
        registry.guard(CommandGuard.GuardStage.READ_ONLY, new MemberGuard(participant)::check);
    Runnable update = () -> guard.set(settings.syncReplicas.value() > 0);
    settings.syncReplicas.onChange(update);
    registry.beforeStart(update);
    registry.engine().eviction().keepAllOnReplica(participant::needsTerm);
  }

  private @Nullable CommandError check(ServerClient client, Command command, Args args) {
    if (!command.has(CommandFlag.NOSCRIPT) || !participant.needsTerm()) {
      return null;
    }
    return switch (command.fullName()) {
      case "debug" -> LOCAL_CHANGES.stream().anyMatch(word -> args.is(1, word)) ? RELOAD : null;
      case "config|set" -> setsDirectory(args) ? DIRECTORY : null;
      case "exec" -> mixesRoleAndData(DataSession.of(client).queue) ? TRANSACTION : null;
      default -> null;
    };
  }

  private static boolean setsDirectory(Args args) {
    for (int i = 2; i < args.count(); i += 2) {
      if (args.is(i, "DIR")) {
        return true;
      }
    }
    return false;
  }

  /** Its writes would enter no stream, and its reply would wait for no confirmation. */
  private static boolean mixesRoleAndData(@Nullable List<DataSession.Queued> queue) {
    return queue != null
        && queue.stream().anyMatch(queued -> changesRole(queued.command()))
        && queue.stream().anyMatch(queued -> accessesData(queued.command()));
  }

  private static boolean changesRole(Command command) {
    return ROLE_CHANGES.contains(command.fullName())
        || command.fullName().startsWith("replication|");
  }

  private static boolean accessesData(Command command) {
    return command.has(CommandFlag.WRITE)
        || command.has(CommandFlag.READONLY)
        || command.isScript();
  }
}
