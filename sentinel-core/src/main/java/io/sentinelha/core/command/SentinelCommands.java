package io.sentinelha.core.command;

import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.membership.Membership;
import io.sentinelha.core.status.Overview;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.CommandRegistry;
import java.util.Collection;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Registers the supervisor-specific commands with their handlers, and handles ROLE and SHUTDOWN.
 *
 * @param clock the clock of the view's timestamps, in milliseconds
 * @param membership empty if no cluster is configured
 */
public record SentinelCommands(
    Supplier<SupervisorView> view,
    LongSupplier clock,
    EngineGateway engine,
    ProcessAccess host,
    Overview overview,
    Supplier<Optional<Membership>> membership) {

  void register(CommandRegistry registry) {
    InspectionCommands inspection = new InspectionCommands(view, clock, host);
    DiagnosticCommands diagnostics = new DiagnosticCommands(overview);
    ManagementCommands management = new ManagementCommands(view, engine, host, overview);
    NodeCommands nodes = new NodeCommands(overview, engine, clock);
    RemovalCommands removals = new RemovalCommands(view, management, membership);
    registry
        .on("sentinel|get-master-addr-by-name", inspection::addressByName)
        .on("sentinel|get-primary-addr-by-name", inspection::addressByName)
        .on("sentinel|masters", inspection::masters)
        .on("sentinel|primaries", inspection::masters)
        .on("sentinel|master", inspection::master)
        .on("sentinel|primary", inspection::master)
        .on("sentinel|replicas", inspection::replicas)
        .on("sentinel|slaves", inspection::replicas)
        .on("sentinel|sentinels", inspection::peers)
        .on("sentinel|ckquorum", diagnostics::checkQuorum)
        .on("sentinel|precheck", diagnostics::precheck)
        .on("sentinel|can-stop", diagnostics::canStop)
        .on("sentinel|start-role", nodes::startRole)
        .on("sentinel|is-ready", nodes::isReady)
        .on("sentinel|prepare-stop", nodes::prepareStop)
        .on("sentinel|whatif", diagnostics::whatIf)
        .on("sentinel|status", diagnostics::status)
        .on("sentinel|renamed-commands", inspection::renamedCommands)
        .on("sentinel|myid", inspection::myId)
        .on("sentinel|pending-scripts", inspection::pendingScripts)
        .on("sentinel|info-cache", inspection::infoCache)
        .on("sentinel|help", SentinelHelp::sentinel)
        .on("sentinel|history", diagnostics::history)
        .on("sentinel|explain", diagnostics::explain)
        .on("sentinel|is-master-down-by-addr", management::isDown)
        .on("sentinel|is-primary-down-by-addr", management::isDown)
        .on("sentinel|monitor", management::monitor)
        .on("sentinel|remove", management::remove)
        .on("sentinel|remove-replica", removals::replica)
        .on("sentinel|remove-supervisor", removals::supervisor)
        .on("sentinel|removals", removals::forwarded)
        .on("sentinel|summary", management::summary)
        .on("sentinel|copies", management::copies)
        .on("sentinel|proxy", new ProxyCommands(view, clock, engine, overview)::handle)
        .on("sentinel|standby", new StandbyCommands(management, clock)::handle)
        .on("sentinel|set", management::set)
        .on("sentinel|reset", management::reset)
        .on("sentinel|failover", management::failover)
        .on("sentinel|switchover", management::switchover)
        .on("sentinel|pause", management::pause)
        .on("sentinel|resume", management::resume)
        .on("sentinel|flushconfig", management::flushConfig)
        .on("sentinel|cluster", new ClusterCommands(membership)::handle)
        .on("sentinel|config", new GlobalConfigCommand(view, management, host, membership)::handle)
        .on("sentinel|debug", management::debug)
        .on("sentinel|simulate-failure", management::simulateFailure)
        .on("info", new SentinelInfo(view, clock, host)::handle)
        .on("role", this::answerRole)
        .on("publish", management::publish)
        .on("shutdown", this::answerShutdown);
  }

  private void answerRole(CommandCall call) {
    ReplyBuffer reply = call.reply();
    Collection<String> names = view.get().primaries().keySet();
    reply.array(2).bulk("sentinel").array(names.size());
    names.forEach(reply::bulk);
  }

  /** All state is already on disk, so the SHUTDOWN options have no effect. */
  private void answerShutdown(CommandCall call) {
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
