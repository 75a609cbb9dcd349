package io.sentinelha.server.replication.replica;

import io.sentinelha.server.persist.load.FullSyncLoad;
import io.sentinelha.server.replication.master.ReplicationContext;
import io.sentinelha.server.replication.wire.IncomingRdb;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads the RDB of a full sync and replaces this server's data with it. */
final class FullSyncInstaller {

  private static final Logger log = LoggerFactory.getLogger(FullSyncInstaller.class);

  private final ReplicationContext parts;
  private final PsyncState psyncState;
  private final UnmanagedProtocol unmanaged;
  private final EmptyMasterGuard emptyMasterGuard;
  private @Nullable Executor helper;

  FullSyncInstaller(
      ReplicationContext parts,
      PsyncState psyncState,
      UnmanagedProtocol unmanaged,
      EmptyMasterGuard emptyMasterGuard) {
    this.parts = parts;
    this.psyncState = psyncState;
    this.unmanaged = unmanaged;
    this.emptyMasterGuard = emptyMasterGuard;
  }

  void setHelper(Executor helper) {
    this.helper = helper;
  }

  FullSyncLoad load(IncomingRdb payload, FullSyncLoad.Listener listener) {
    String how = parts.settings().disklessLoad.value();
    boolean fromSocket =
        how.equals("swapdb")
            || (how.equals("on-empty-db") && parts.engine().databases().keyCount() == 0);
    return parts
        .persistence()
        .loadFullSync(
            payload.pipe(), payload.size(), !fromSocket, Objects.requireNonNull(helper), listener);
  }

  /** Installs the loaded data. Returns the reason for refusing it, or null. */
  @Nullable String install(MasterLink from, FullSyncLoad load, String master) {
    String refusal =
        load.keys() > 0 || parts.participant().isManaged()
            ? null
            : emptyMasterGuard.refusal(from, parts.history(), master);
    if (refusal != null) {
      return refusal;
    }
    parts.fullSyncs().close();
    parts.replicas().disconnectAll();
    Runnable adoptHistory = () -> psyncState.onFullSync(from);
    parts.persistence().install(load, parts.settings().deleteSynced.value(), adoptHistory);
    unmanaged.onFullSync(load.keys());
    log.info("MASTER <-> REPLICA sync: Finished with success, {} keys", load.keys());
    return null;
  }
}
