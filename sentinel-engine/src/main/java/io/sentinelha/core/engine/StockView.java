package io.sentinelha.core.engine;

import io.sentinelha.quorum.stock.Obstacle;
import java.util.List;
import java.util.Optional;

/**
 * A lossless group of stock servers, as one supervisor sees it.
 *
 * @param members the servers that count in a failover, the master included
 * @param confirmations how many replicas among them confirm each write
 * @param inSync the members that have the master's writes, the master included
 * @param isMasterCertain whether a majority of the supervisors vouches for the master
 * @param whyMembersStay why no member can leave by itself, if that is so
 * @param outage why the group has no master, if no leader could give it one now
 */
public record StockView(
    List<Endpoint> members,
    int confirmations,
    List<Endpoint> inSync,
    boolean isMasterCertain,
    Optional<String> whyMembersStay,
    Optional<Wait> outage,
    StockMemory memory,
    List<UntrustedFile> untrustedFiles) {

  /** An append-only file that the supervisors may not check or repair. */
  public record UntrustedFile(Endpoint server, String refusedCommand) {}

  /**
   * @param needsOperator whether no answer of any server would end it
   * @param servers those that the obstacle is about
   * @param keptByForce the server whose data a forced failover would go on from
   * @param unordered the servers among which an operator must choose, if there is no such server
   */
  public record Wait(
      Obstacle obstacle,
      boolean needsOperator,
      List<Endpoint> servers,
      Optional<Endpoint> keptByForce,
      List<Endpoint> unordered,
      String text) {}
}
