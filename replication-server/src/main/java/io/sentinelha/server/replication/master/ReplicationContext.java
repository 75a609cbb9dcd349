package io.sentinelha.server.replication.master;

import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.persist.Persistence;
import io.sentinelha.server.replication.rank.RankTracker;
import io.sentinelha.server.replication.stream.MasterStreamWriter;
import io.sentinelha.server.replication.stream.ReplicationHistory;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import io.sentinelha.server.replication.stream.ReplicationStream;
import io.sentinelha.server.replication.view.LosslessParticipant;

/** The replication components of this server that the master and replica roles share. */
public record ReplicationContext(
    DataEngine engine,
    ReplicationSettings settings,
    Persistence persistence,
    ReplicationHistory history,
    ReplicationStream stream,
    MasterStreamWriter masterStream,
    ConnectedReplicas replicas,
    FullSyncCoordinator fullSyncs,
    RankTracker ranking,
    LosslessParticipant participant) {}
