package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Account.Loss;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.quorum.Epoch;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** Publishes the events of one group, in Redis Sentinel's space-separated format. */
public final class GroupEvents {

  private final EngineContext ctx;
  private final String name;
  private final Topology topology;
  private final Supplier<PrimarySettings> settings;

  GroupEvents(
      EngineContext ctx, String name, Topology topology, Supplier<PrimarySettings> settings) {
    this.ctx = ctx;
    this.name = name;
    this.topology = topology;
    this.settings = settings;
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
        node.isMaster()
            ? notice(event, suffix)
            : of(event.level, event, replica(node, topology.master()) + suffix));
  }

  public void publish(EventName event, PeerSupervisor peer) {
    ctx.announce(
        of(
            event.level,
            event,
            "sentinel " + peer.runId + " " + words(peer.address) + at(topology.master())));
  }

  /** The leader has demoted the former master, which is still the master in its model. */
  public void demoted(DataNode promoted) {
    ctx.announce(EventName.CONVERT_TO_SLAVE.with(replica(topology.master(), promoted)));
  }

  public void switched(Endpoint from, Endpoint to) {
    ctx.announce(
        of(Level.WARNING, EventName.SWITCH_MASTER, name + " " + words(from) + " " + words(to)));
  }

  /** The data lost in a failover, or in a restart if both addresses are equal. */
  public void loss(Endpoint from, Endpoint to, Loss loss) {
    Level level = loss.bytes().orElse(0) > 0 ? Level.WARNING : Level.NOTICE;
    String certainty = loss.certainty().name().toLowerCase(Locale.ROOT).replace('_', '-');
    ctx.announce(
        of(
            level,
            EventName.LOSS,
            String.join(
                " ",
                name,
                words(from),
                words(to),
                certainty,
                field(loss.bytes()),
                field(loss.window()))));
  }

  private static String field(OptionalLong value) {
    return value.isPresent() ? Long.toString(value.getAsLong()) : "?";
  }

  // Events that wait for a save.

  public Notice notice(EventName event, String suffix) {
    return of(
        event.level, event, "master " + name + " " + words(topology.master().address) + suffix);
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
    return settings
        .get()
        .reconfigScript()
        .map(
            path ->
                ctx.script(
                    path,
                    name,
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
        settings.get().notificationScript().filter(any -> level == Level.WARNING));
  }

  private String replica(DataNode node, DataNode master) {
    return "slave " + ctx.announced(node.address) + " " + words(node.address) + at(master);
  }

  private String at(DataNode master) {
    return " @ " + name + " " + words(master.address);
  }

  /** An address as clients are given it, with a blank before the port. */
  public String words(Endpoint address) {
    return ctx.announced(address).hostAndPort();
  }
}
