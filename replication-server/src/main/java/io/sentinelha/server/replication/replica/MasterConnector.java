package io.sentinelha.server.replication.replica;

import io.sentinelha.resp.config.Setting;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.replication.master.ReplicationContext;
import io.sentinelha.server.replication.stream.ReplicaOfSetting.Master;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import io.sentinelha.server.replication.wire.ReplicationDialer;
import io.sentinelha.server.replication.wire.ReplicationDialer.Route;
import org.jspecify.annotations.Nullable;

/**
 * Opens replication links, to the master or to the source of a fetch, and sends the AUTH and
 * REPLCONF commands of the handshake.
 */
final class MasterConnector {

  private final ReplicationContext parts;
  private final PsyncState psyncState;
  private @Nullable ReplicationDialer dialer;

  MasterConnector(ReplicationContext parts, PsyncState psyncState) {
    this.parts = parts;
    this.psyncState = psyncState;
  }

  /** Sets the dialer; null at shutdown. */
  void setDialer(@Nullable ReplicationDialer current) {
    dialer = current;
  }

  boolean isOpen() {
    return dialer != null;
  }

  /** Connects and requests the stream from the current offset. Returns null during shutdown. */
  @Nullable MasterLink dial(Master master, MasterLinkOwner owner, boolean asksToTakeOver) {
    if (dialer == null) {
      return null;
    }
    MasterLink next = new MasterLink(parts, owner, psyncState.id(), asksToTakeOver);
    Route route =
        new Route(
            master.host(),
            master.port(),
            parts.settings().tls.value(),
            parts.settings().sourceAddress.value(),
            parts.settings().syncReplicas.value() > 0);
    next.open(dialer.dial(route, next));
    return next;
  }

  /** Sends the credentials, address and capabilities that precede PSYNC. */
  void introduce(ReplicationHandshake handshake) {
    ReplicationSettings settings = parts.settings();
    String password = settings.masterAuth.value();
    String user = settings.masterUser.value();
    if (!password.isEmpty() && !user.isEmpty()) {
      handshake.send(true, "AUTH", user, password);
    } else if (!password.isEmpty()) {
      handshake.send(true, "AUTH", password);
    }
    long announced = settings.announcePort.value();
    long port = announced == 0 ? ownPort() : announced;
    handshake.send(false, "REPLCONF", "listening-port", Long.toString(port));
    if (!settings.announceIp.value().isEmpty()) {
      handshake.send(false, "REPLCONF", "ip-address", settings.announceIp.value());
    }
    handshake.send(false, "REPLCONF", "capa", "eof", "capa", "psync2");
    // Without a version, Valkey falls back to a format that cannot hold expiring hash fields.
    handshake.send(false, "REPLCONF", "version", "9.1.0");
  }

  private int ownPort() {
    DataEngine engine = parts.engine();
    Setting tlsPort = parts.settings().tls.value() ? engine.settings().find("tls-port") : null;
    return tlsPort == null ? engine.port() : Integer.parseInt(tlsPort.get());
  }
}
