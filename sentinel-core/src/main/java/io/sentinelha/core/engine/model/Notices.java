package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Account.Loss;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.quorum.Epoch;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/** Builds the events that the supervisor publishes, in Redis Sentinel's space-separated format. */
public final class Notices {

  private Notices() {}

  /** An event about the master. */
  public static Notice primary(Level level, String event, WatchedPrimary primary, String more) {
    return about(primary, level, event, subject(primary) + more);
  }

  public static Notice primary(Level level, String event, WatchedPrimary primary) {
    return primary(level, event, primary, "");
  }

  /** An event about a data node, which may be the master. */
  public static Notice node(
      Level level, String event, WatchedPrimary primary, DataNode node, String more) {
    if (node == primary.node()) {
      return primary(level, event, primary, more);
    }
    Endpoint at = primary.spoken(node.address);
    String subject = "slave " + at + " " + words(at) + at(primary);
    return about(primary, level, event, subject + more);
  }

  public static Notice node(Level level, String event, WatchedPrimary primary, DataNode node) {
    return node(level, event, primary, node, "");
  }

  /** An event about a peer. */
  public static Notice peer(Level level, String event, WatchedPrimary primary, Peer peer) {
    String subject =
        "sentinel " + peer.runId + " " + words(primary.spoken(peer.address)) + at(primary);
    return about(primary, level, event, subject);
  }

  public static Notice switched(WatchedPrimary primary, Endpoint from, Endpoint to) {
    String addresses =
        primary.name + " " + words(primary.spoken(from)) + " " + words(primary.spoken(to));
    return about(primary, Level.WARNING, "+switch-master", addresses);
  }

  /** The data lost in a failover, or in a restart if both addresses are equal. */
  public static Notice loss(WatchedPrimary primary, Endpoint from, Endpoint to, Loss loss) {
    Level level = loss.bytes().orElse(0) > 0 ? Level.WARNING : Level.NOTICE;
    String figures =
        " " + word(loss.certainty()) + " " + word(loss.bytes()) + " " + word(loss.window());
    String addresses =
        primary.name + " " + words(primary.spoken(from)) + " " + words(primary.spoken(to));
    return about(primary, level, "+loss", addresses + figures);
  }

  private static String word(Loss.Certainty certainty) {
    return certainty.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static String word(OptionalLong value) {
    return value.isPresent() ? Long.toString(value.getAsLong()) : "?";
  }

  public static Notice vote(WatchedPrimary primary, String candidate, Epoch epoch) {
    return about(primary, Level.WARNING, "+vote-for-leader", candidate + " " + epoch);
  }

  static Notice epoch(WatchedPrimary primary, Epoch epoch) {
    return about(primary, Level.WARNING, "+new-epoch", Long.toString(epoch.value()));
  }

  /** The call of the client-reconfig-script, if one is configured. */
  public static Optional<Effect> reconfiguration(
      Context ctx, WatchedPrimary primary, boolean isLeader, Endpoint former, Endpoint present) {
    Endpoint from = ctx.spoken(former);
    Endpoint to = ctx.spoken(present);
    return primary
        .settings
        .reconfigScript()
        .map(
            path ->
                ctx.script(
                    path,
                    primary.name,
                    isLeader ? "leader" : "observer",
                    "start",
                    from.host(),
                    Integer.toString(from.port()),
                    to.host(),
                    Integer.toString(to.port())));
  }

  private static Notice about(WatchedPrimary primary, Level level, String event, String details) {
    Optional<String> script =
        level == Level.WARNING ? primary.settings.notificationScript() : Optional.empty();
    return new Notice(level, event, details, script);
  }

  private static String subject(WatchedPrimary primary) {
    return "master " + primary.name + " " + words(primary.spoken(primary.node().address));
  }

  private static String at(WatchedPrimary primary) {
    return " @ " + primary.name + " " + words(primary.spoken(primary.node().address));
  }

  public static String words(Endpoint address) {
    return address.host() + " " + address.port();
  }
}
