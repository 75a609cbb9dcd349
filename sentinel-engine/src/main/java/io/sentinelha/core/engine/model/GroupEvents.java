package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Account.Loss;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.quorum.Epoch;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/** Publishes the events of one group, in Redis Sentinel's space-separated format. */
public final class GroupEvents {

  private final EngineContext ctx;
  private final GroupHandle group;

  GroupEvents(EngineContext ctx, GroupHandle group) {
    this.ctx = ctx;
    this.group = group;
  }

  /** An event about the master. */
  public void publish(EventName event) {
    publish(event, "");
  }

  public void publish(EventName event, String suffix) {
    ctx.announce(notice(event, suffix));
  }

  /** An event about a data node, which may be the master. */
  public void publish(EventName event, DataNode node) {
    publish(event, node, "");
  }

  public void publish(EventName event, DataNode node, String suffix) {
    ctx.announce(
        node.isConfiguredMaster()
            ? notice(event, suffix)
            : of(event.level, event, replica(node.address, group.master) + suffix));
  }

  public void publish(EventName event, PeerSupervisor peer) {
    String details = "sentinel " + peer.runId + " " + words(peer.address) + at(group.master);
    ctx.announce(of(event.level, event, details));
  }

  /** The leader has demoted the former master, which is still the master in its model. */
  public void demoted(DataNode promoted) {
    ctx.announce(EventName.CONVERT_TO_SLAVE.with(replica(group.master, promoted.address)));
  }

  public void switched(Endpoint from, Endpoint to) {
    ctx.announce(of(Level.WARNING, EventName.SWITCH_MASTER, move(from, to)));
  }

  /** The data lost in a failover, or in a restart if both addresses are equal. */
  public void loss(Endpoint from, Endpoint to, Loss loss) {
    Level level = loss.bytes().orElse(0) > 0 ? Level.WARNING : Level.NOTICE;
    String certainty = loss.certainty().name().toLowerCase(Locale.ROOT).replace('_', '-');
    String figures = String.join(" ", certainty, field(loss.bytes()), field(loss.window()));
    ctx.announce(of(level, EventName.LOSS, move(from, to) + " " + figures));
  }

  private String move(Endpoint from, Endpoint to) {
    return group.name + " " + words(from) + " " + words(to);
  }

  private static String field(OptionalLong value) {
    return value.isPresent() ? Long.toString(value.getAsLong()) : "?";
  }

  // Events that wait for a save.

  public Notice notice(EventName event, String suffix) {
    return of(event.level, event, "master " + group.name + " " + words(group.master) + suffix);
  }

  public Notice vote(String candidate, Epoch epoch) {
    return of(Level.WARNING, EventName.VOTE_FOR_LEADER, candidate + " " + epoch);
  }

  Notice epoch(Epoch epoch) {
    return of(Level.WARNING, EventName.NEW_EPOCH, Long.toString(epoch.value()));
  }

  /** The call of the client-reconfig-script, if one is configured. */
  public Optional<Effect> reconfiguration(boolean isLeader, Endpoint former, Endpoint present) {
    Endpoint from = ctx.announced(former);
    Endpoint to = ctx.announced(present);
    String role = isLeader ? "leader" : "observer";
    return group
        .settings
        .reconfigScript()
        .map(path ->
            ctx.script(
                path,
                group.name,
                role,
                "start",
                from.host(),
                Integer.toString(from.port()),
                to.host(),
                Integer.toString(to.port())));
  }

  private Notice of(Level level, EventName event, String details) {
    return new Notice(
        level,
        event.wireName,
        details,
        level == Level.WARNING ? group.settings.notificationScript() : Optional.empty());
  }

  private String replica(Endpoint node, Endpoint master) {
    return "slave " + ctx.announced(node) + " " + words(node) + at(master);
  }

  private String at(Endpoint master) {
    return " @ " + group.name + " " + words(master);
  }

  /** An address as clients are given it, with a blank before the port. */
  public String words(Endpoint address) {
    return ctx.announced(address).hostAndPort();
  }
}
