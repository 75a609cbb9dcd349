package io.sentinelha.proxy.link;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the replicas of the source whose data can differ from their master's. */
final class ReplicaDoubts {

  private static final String RESYNC = "restart it without its data files, for a full sync";

  /**
   * By run ID. Key counts can be compared only at equal offsets, so a result is kept until then.
   */
  private final Set<String> miscounted = new HashSet<>();

  /** The cause and its remedy, by the replica's address. */
  Map<String, String> of(List<SourceInfo> servers) {
    Optional<SourceInfo> master = servers.stream().filter(SourceInfo::isMaster).findFirst();
    Map<String, String> doubts = new HashMap<>();
    for (SourceInfo replica : servers.stream().filter(s -> !s.isMaster()).toList()) {
      master
          .filter(own -> own.position().equals(replica.position()))
          .ifPresent(own -> compareKeys(own, replica));
      doubt(replica).ifPresent(why -> doubts.put(replica.name(), why));
    }
    return doubts;
  }

  private void compareKeys(SourceInfo master, SourceInfo replica) {
    if (master.keys() == replica.keys()) {
      miscounted.remove(replica.field("run_id"));
    } else if (replica.field("master_link_status").equals("up")) {
      miscounted.add(replica.field("run_id"));
    }
  }

  private Optional<String> doubt(SourceInfo replica) {
    if (replica.field("slave_read_only").equals("0")) {
      return Optional.of("it is writable. Set replica-read-only yes, and " + RESYNC);
    }
    if (replica.setting(SourceSettings.IGNORES_MAXMEMORY).equals("no")
        && replica.number("maxmemory") > 0) {
      return Optional.of("it evicts keys. Set replica-ignore-maxmemory yes, and " + RESYNC);
    }
    if (replica.hasSkippedCommand()) {
      return Optional.of("it has skipped a command. Fix the error in its log, and " + RESYNC);
    }
    return miscounted.contains(replica.field("run_id"))
        ? Optional.of("it has another number of keys. To repair that, " + RESYNC)
        : Optional.empty();
  }
}
