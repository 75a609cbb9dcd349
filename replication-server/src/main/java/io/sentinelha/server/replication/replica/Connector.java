package io.sentinelha.server.replication.replica;

import io.sentinelha.resp.config.Setting;
import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.replication.master.OwnParts;
import io.sentinelha.server.replication.replica.ReplicaOf.Master;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import io.sentinelha.server.replication.wire.Dialer;
import org.jspecify.annotations.Nullable;

/**
 * Opens replication links, to the master or to the source of a fetch, and sends the AUTH and
 * REPLCONF commands of the handshake.
 */
final class Connector {

  private final OwnParts parts;
  private final Standing standing;
  private final Engine engine;
  private @Nullable Dialer dialer;

  Connector(OwnParts parts, Standing standing) {
    this.parts = parts;
    this.standing = standing;
    this.engine = parts.engine();
  }

  /** Sets the dialer; null at shutdown. */
  void use(@Nullable Dialer means) {
    dialer = means;
  }

  boolean isOpen() {
    return dialer != null;
  }

  /** Connects and requests the stream from the current offset. Returns null during shutdown. */
  @Nullable MasterLink dial(Master master, MasterLinkOwner owner, boolean asksToTakeOver) {
    Dialer means = dialer;
    if (means == null) {
      return null;
    }
    MasterLink next =
        new MasterLink(
            engine, parts.history(), parts.stream(), owner, standing.id(), asksToTakeOver);
    Dialer.Route route =
        new Dialer.Route(
            master.host(),
            master.port(),
            parts.settings().tls.value(),
            parts.settings().sourceAddress.value(),
            parts.settings().syncReplicas.value() > 0);
    next.open(means.dial(route, next));
    return next;
  }

  /** Sends the credentials, address and capabilities that precede PSYNC. */
  void introduce(Handshake handshake) {
    ReplicationSettings settings = parts.settings();
    String password = settings.masterAuth.value();
    String user = settings.masterUser.value();
    if (!password.isEmpty() && !user.isEmpty()) {
      handshake.say(true, "AUTH", user, password);
    } else if (!password.isEmpty()) {
      handshake.say(true, "AUTH", password);
    }
    long announced = settings.announcePort.value();
    long port = announced == 0 ? ownPort() : announced;
    handshake.say(false, "REPLCONF", "listening-port", Long.toString(port));
    if (!settings.announceIp.value().isEmpty()) {
      handshake.say(false, "REPLCONF", "ip-address", settings.announceIp.value());
    }
    handshake.say(false, "REPLCONF", "capa", "eof", "capa", "psync2");
  }

  private int ownPort() {
    Setting tlsPort = parts.settings().tls.value() ? engine.settings().find("tls-port") : null;
    return tlsPort == null ? engine.port() : Integer.parseInt(tlsPort.get());
  }
}
