package io.sentinelha.quorum.standby;

import io.sentinelha.quorum.history.Fork;
import io.sentinelha.quorum.history.ForkLog;
import io.sentinelha.quorum.history.ReplicationPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The changes of a source's master, as one observer has seen them.
 *
 * @param handovers the histories whose fork is a handover: a supervisor has seen a running, current
 *     replica take over, and the former master step down. That loses at most {@link
 *     ReceivedLog#FAILOVER_LOSS_MILLIS} of writes
 */
public record Lineage(ForkLog forks, List<String> handovers) {

  public static final Lineage NONE = new Lineage(ForkLog.NONE, List.of());

  /** The field of SENTINEL MASTER in which a source of Sentinel HA publishes its lineage. */
  public static final String PUBLISHED = "replication-forks";

  public Lineage {
    handovers =
        forks.entries().stream()
            .map(entry -> entry.fork().child())
            .filter(handovers::contains)
            .toList();
  }

  /** Adds the fork that a master's INFO shows, if it has one. */
  public Lineage seeing(ReplicationPosition master, boolean isHandover) {
    return master.origin().map(fork -> with(fork, isHandover)).orElse(this);
  }

  Lineage with(Fork fork, boolean isHandover) {
    if (!StandbyText.fits(fork)) {
      return this;
    }
    List<String> all = new ArrayList<>(handovers);
    if (isHandover) {
      all.add(fork.child());
    }
    return new Lineage(forks.with(fork), all);
  }

  /** Adds the lineages in the replies of the source's Sentinels to SENTINEL MASTER. */
  public SourceLineage withPublished(List<Map<String, String>> replies) {
    Stream<Lineage> published =
        replies.stream()
            .flatMap(reply -> StandbyText.parse(reply.getOrDefault(PUBLISHED, "")).stream())
            .map(StandbyMemory::lineage);
    return new SourceLineage(Stream.concat(published, Stream.of(this)).toList());
  }
}
