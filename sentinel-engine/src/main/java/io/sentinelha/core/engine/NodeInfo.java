package io.sentinelha.core.engine;

import java.util.Optional;

/**
 * One INFO reply from a data node or a peer.
 *
 * @param text the raw reply. A recording omits it, so no decision may depend on it
 */
public record NodeInfo(
    Server server,
    Clients clients,
    Memory memory,
    Persistence persistence,
    Loading loading,
    Replication replication,
    Upstream upstream,
    Keyspace keyspace,
    Lossless lossless,
    Handover handover,
    Voting voting,
    String text)
    implements NodeFacts {

  public static final NodeInfo NONE = parse("");

  /** Parses a whole reply or some of its sections, and skips malformed lines. */
  public static NodeInfo parse(String text) {
    InfoParser fields = new InfoParser(text);
    return new NodeInfo(
        fields.server(),
        fields.clients(),
        fields.memory(),
        fields.persistence(),
        fields.loading(),
        fields.replication(),
        fields.upstream(),
        fields.keyspace(),
        fields.lossless(),
        fields.handover(),
        fields.voting(),
        text);
  }

  @Override
  public boolean isKnown() {
    return !text.isEmpty();
  }

  /** Whether it comes from this process. A reply without a run ID may come from any. */
  public boolean isFrom(String process) {
    return runId().isEmpty() || runId().equals(process);
  }

  /** The same reply from a master, which has no replication link. */
  public NodeInfo asMaster() {
    return with(
        server,
        replication.with(Optional.of(Role.PRIMARY), history()),
        upstream.with(Link.NONE, upstream.offset()),
        keyspace,
        lossless);
  }

  /** The same reply with other values for what depends on the node's clock. */
  public NodeInfo withDurations(long downSeconds, boolean isSettled) {
    Link link = upstream.link();
    if (downSeconds == link.downSeconds() && isSettled == server.isSettled()) {
      return this;
    }
    Link corrected =
        new Link(
            link.master(),
            link.up(),
            downSeconds,
            link.refusesEmptyMaster(),
            link.masterLostWrites());
    return with(
        server.withProcess(runId(), isSettled),
        replication,
        upstream.with(corrected, upstream.offset()),
        keyspace,
        lossless);
  }

  /**
   * Takes the run ID, the history and the number of keys from an earlier reply, if it lacks them.
   */
  NodeInfo completedBy(NodeInfo earlier) {
    if (!runId().isEmpty() && history().isPresent() && keys().isPresent()) {
      return this;
    }
    return with(
        server.withProcess(runId().isEmpty() ? earlier.runId() : runId(), server.isSettled()),
        replication.with(replication.role(), history().or(earlier::history)),
        upstream,
        keys().isPresent() ? keyspace : keyspace.withTotal(earlier.keys()),
        lossless);
  }

  /** The same reply with other values in the sections that a failover changes. */
  public NodeInfo with(
      Server process, Replication role, Upstream source, Keyspace data, Lossless protocol) {
    return new NodeInfo(
        process,
        clients,
        memory,
        persistence,
        loading,
        role,
        source,
        data,
        protocol,
        handover,
        voting,
        text);
  }
}
