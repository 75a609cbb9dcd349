package io.sentinelha.server.replication.master;

import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.persist.Persistence;
import io.sentinelha.server.replication.rank.Ranking;
import io.sentinelha.server.replication.stream.History;
import io.sentinelha.server.replication.stream.OwnStream;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import io.sentinelha.server.replication.stream.ReplicationStream;
import io.sentinelha.server.replication.view.Participant;

/** The replication components of this server that the master and replica roles share. */
public record OwnParts(
    Engine engine,
    ReplicationSettings settings,
    Persistence persistence,
    History history,
    ReplicationStream stream,
    OwnStream own,
    Replicas replicas,
    FullSyncs fullSyncs,
    Ranking ranking,
    Participant participant) {}
