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

/** Writes event payloads: the subject first, in the form that clients take apart by blanks. */
public final class Notices {

  private Notices() {}

  /** About the primary itself. */
  public static Notice primary(Level level, String event, WatchedPrimary primary, String more) {
    return about(primary, level, event, subject(primary) + more);
  }

  public static Notice primary(Level level, String event, WatchedPrimary primary) {
    return primary(level, event, primary, "");
  }

  /** About one of the data nodes of a primary, which may be the primary itself. */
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

  /** About a peer, as one of those that watch a primary. */
  public static Notice peer(Level level, String event, WatchedPrimary primary, Peer peer) {
    String subject =
        "sentinel " + peer.runId + " " + words(primary.spoken(peer.address)) + at(primary);
    return about(primary, level, event, subject);
  }

  /** The primary is now somewhere else. */
  public static Notice switched(WatchedPrimary primary, Endpoint from, Endpoint to) {
    String addresses =
        primary.name + " " + words(primary.spoken(from)) + " " + words(primary.spoken(to));
    return about(primary, Level.WARNING, "+switch-master", addresses);
  }

  /** What a change of the primary cost, or a restart if it stayed where it was. */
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

  /** This supervisor gave its vote. */
  public static Notice vote(WatchedPrimary primary, String candidate, Epoch epoch) {
    return about(primary, Level.WARNING, "+vote-for-leader", candidate + " " + epoch);
  }

  /** The group is in a new epoch, because of that primary. */
  static Notice epoch(WatchedPrimary primary, Epoch epoch) {
    return about(primary, Level.WARNING, "+new-epoch", Long.toString(epoch.value()));
  }

  /**
   * Where a script tells clients to go, if an operator has one for that.
   *
   * @param isLeader whether this supervisor carries out the failover
   */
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
