package io.sentinelha.core.command;

import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.membership.Membership;
import io.sentinelha.core.status.Overview;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Reply;
import io.sentinelha.resp.server.Call;
import io.sentinelha.resp.server.Registry;
import java.util.Collection;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Registers the supervisor-specific commands with their handlers, and handles ROLE and SHUTDOWN.
 */
public final class SentinelCommands {

  private final Supplier<SupervisorView> view;
  private final Inspection inspection;
  private final Outlook outlook;
  private final Management management;
  private final Retrospection retrospection;
  private final GlobalConfig config;
  private final InfoText info;
  private final Host host;
  private final ClusterCommands cluster;
  private final RemovalCommands removals;

  /**
   * @param clock the clock of the view's timestamps, in milliseconds
   * @param membership empty if no cluster is configured
   */
  public SentinelCommands(
      Supplier<SupervisorView> view,
      LongSupplier clock,
      Orders orders,
      Host host,
      Overview overview,
      Supplier<Optional<Membership>> membership) {
    this.cluster = new ClusterCommands(membership);
    this.view = view;
    this.host = host;
    this.inspection = new Inspection(view, clock, host);
    this.outlook = new Outlook(overview);
    this.management = new Management(view, orders, host);
    this.removals = new RemovalCommands(view, management, membership);
    this.retrospection = new Retrospection(overview);
    this.config = new GlobalConfig(view, management, host, membership);
    this.info = new InfoText(view, clock, host);
  }

  void register(Registry registry) {
    registry
        .on("sentinel|get-master-addr-by-name", inspection::addressByName)
        .on("sentinel|get-primary-addr-by-name", inspection::addressByName)
        .on("sentinel|masters", inspection::primaries)
        .on("sentinel|primaries", inspection::primaries)
        .on("sentinel|master", inspection::primary)
        .on("sentinel|primary", inspection::primary)
        .on("sentinel|replicas", inspection::replicas)
        .on("sentinel|slaves", inspection::replicas)
        .on("sentinel|sentinels", inspection::peers)
        .on("sentinel|ckquorum", inspection::checkQuorum)
        .on("sentinel|precheck", outlook::precheck)
        .on("sentinel|whatif", outlook::whatIf)
        .on("sentinel|status", outlook::status)
        .on("sentinel|myid", inspection::myId)
        .on("sentinel|pending-scripts", inspection::pendingScripts)
        .on("sentinel|info-cache", inspection::infoCache)
        .on("sentinel|help", HelpText::sentinel)
        .on("sentinel|history", retrospection::history)
        .on("sentinel|explain", retrospection::explain)
        .on("sentinel|is-master-down-by-addr", management::isDown)
        .on("sentinel|is-primary-down-by-addr", management::isDown)
        .on("sentinel|monitor", management::monitor)
        .on("sentinel|remove", management::remove)
        .on("sentinel|remove-replica", removals::replica)
        .on("sentinel|remove-supervisor", removals::supervisor)
        .on("sentinel|removals", removals::told)
        .on("sentinel|set", management::set)
        .on("sentinel|reset", management::reset)
        .on("sentinel|failover", management::failover)
        .on("sentinel|switchover", management::switchover)
        .on("sentinel|pause", management::pause)
        .on("sentinel|resume", management::resume)
        .on("sentinel|flushconfig", management::flushConfig)
        .on("sentinel|cluster", cluster::handle)
        .on("sentinel|config", config::handle)
        .on("sentinel|debug", management::debug)
        .on("sentinel|simulate-failure", management::simulateFailure)
        .on("info", info::handle)
        .on("role", this::answerRole)
        .on("publish", management::publish)
        .on("shutdown", this::answerShutdown);
  }

  private void answerRole(Call call) {
    Reply reply = call.reply();
    Collection<String> names = view.get().primaries().keySet();
    reply.array(2).bulk("sentinel").array(names.size());
    names.forEach(reply::bulk);
  }

  /** All state is already on disk, so the SHUTDOWN options have no effect. */
  private void answerShutdown(Call call) {
    Set<String> options = new HashSet<>();
    for (int i = 1; i < call.args().count(); i++) {
      options.add(call.args().slice(i).toString().toLowerCase(Locale.ROOT));
    }
    if (options.equals(Set.of("abort"))) {
      throw CommandError.of("ERR No shutdown in progress.");
    }
    if (!Set.of("nosave", "save", "now", "force").containsAll(options)
        || options.containsAll(Set.of("save", "nosave"))) {
      throw CommandError.SYNTAX;
    }
    call.defer(); // Never answered: the connection ends with the process.
    host.shutDown();
  }
}
