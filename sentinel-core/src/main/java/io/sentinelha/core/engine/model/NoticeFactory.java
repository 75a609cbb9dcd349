package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Account.Loss;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.quorum.Epoch;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/** Builds the events that the supervisor publishes, in Redis Sentinel's space-separated format. */
public final class NoticeFactory {

  private NoticeFactory() {}

  /** An event about the master. */
  public static Notice master(Level level, String event, MonitoredMaster master, String suffix) {
    return about(master, level, event, subject(master) + suffix);
  }

  public static Notice master(Level level, String event, MonitoredMaster master) {
    return master(level, event, master, "");
  }

  /** An event about a data node, which may be the master. */
  public static Notice node(
      Level level, String event, MonitoredMaster master, DataNode node, String suffix) {
    if (node == master.node()) {
      return master(level, event, master, suffix);
    }
    Endpoint at = master.announced(node.address);
    String subject = "slave " + at + " " + hostAndPort(at) + at(master);
    return about(master, level, event, subject + suffix);
  }

  public static Notice node(Level level, String event, MonitoredMaster master, DataNode node) {
    return node(level, event, master, node, "");
  }

  /** An event about a peer. */
  public static Notice peer(
      Level level, String event, MonitoredMaster master, PeerSupervisor peer) {
    String subject =
        "sentinel " + peer.runId + " " + hostAndPort(master.announced(peer.address)) + at(master);
    return about(master, level, event, subject);
  }

  public static Notice switched(MonitoredMaster master, Endpoint from, Endpoint to) {
    String addresses =
        master.name
            + " "
            + hostAndPort(master.announced(from))
            + " "
            + hostAndPort(master.announced(to));
    return about(master, Level.WARNING, "+switch-master", addresses);
  }

  /** The data lost in a failover, or in a restart if both addresses are equal. */
  public static Notice loss(MonitoredMaster master, Endpoint from, Endpoint to, Loss loss) {
    Level level = loss.bytes().orElse(0) > 0 ? Level.WARNING : Level.NOTICE;
    String fields =
        " " + field(loss.certainty()) + " " + field(loss.bytes()) + " " + field(loss.window());
    String addresses =
        master.name
            + " "
            + hostAndPort(master.announced(from))
            + " "
            + hostAndPort(master.announced(to));
    return about(master, level, "+loss", addresses + fields);
  }

  private static String field(Loss.Certainty certainty) {
    return certainty.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static String field(OptionalLong value) {
    return value.isPresent() ? Long.toString(value.getAsLong()) : "?";
  }

  public static Notice vote(MonitoredMaster master, String candidate, Epoch epoch) {
    return about(master, Level.WARNING, "+vote-for-leader", candidate + " " + epoch);
  }

  static Notice epoch(MonitoredMaster master, Epoch epoch) {
    return about(master, Level.WARNING, "+new-epoch", Long.toString(epoch.value()));
  }

  /** The call of the client-reconfig-script, if one is configured. */
  public static Optional<Effect> reconfiguration(
      EngineContext ctx,
      MonitoredMaster master,
      boolean isLeader,
      Endpoint former,
      Endpoint present) {
    Endpoint from = ctx.announced(former);
    Endpoint to = ctx.announced(present);
    return master
        .settings
        .reconfigScript()
        .map(
            path ->
                ctx.script(
                    path,
                    master.name,
                    isLeader ? "leader" : "observer",
                    "start",
                    from.host(),
                    Integer.toString(from.port()),
                    to.host(),
                    Integer.toString(to.port())));
  }

  private static Notice about(MonitoredMaster master, Level level, String event, String details) {
    Optional<String> script =
        level == Level.WARNING ? master.settings.notificationScript() : Optional.empty();
    return new Notice(level, event, details, script);
  }

  private static String subject(MonitoredMaster master) {
    return "master " + master.name + " " + hostAndPort(master.announced(master.node().address));
  }

  private static String at(MonitoredMaster master) {
    return " @ " + master.name + " " + hostAndPort(master.announced(master.node().address));
  }

  public static String hostAndPort(Endpoint address) {
    return address.host() + " " + address.port();
  }
}
