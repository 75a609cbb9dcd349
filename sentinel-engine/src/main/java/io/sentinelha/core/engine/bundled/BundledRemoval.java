package io.sentinelha.core.engine.bundled;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Removal;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.Fencing;
import io.sentinelha.core.engine.failover.RemovalHandler;
import io.sentinelha.core.engine.model.MemberRemoval;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.quorum.view.Member;
import java.util.Optional;

/**
 * Has the master take a replica out of the replica set before the supervisors forget it. As long as
 * the server is a member, a view change may need it.
 */
record BundledRemoval(EngineContext ctx, MonitoredMaster master) {

  Optional<Member> memberAt(Endpoint address) {
    return ServerViews.ledBy(master, master.node()).stream()
        .flatMap(v -> v.sets().stream())
        .flatMap(set -> set.members().stream())
        .filter(m -> master.topology.parse(m.address()).equals(Optional.of(address)))
        .findFirst();
  }

  /** Returns the error if the command is rejected. */
  Optional<String> begin(long requestId, Removal removal, Endpoint address) {
    if (Fencing.isManaged(master)
        && (ServerViews.ledBy(master, master.node()).isEmpty() || !master.node().link.canSend(2))) {
      return Optional.of(RemovalHandler.NOT_LEADING);
    }
    Optional<Member> member = memberAt(address);
    if (member.isEmpty()) {
      new RemovalHandler(ctx, master).propagate(requestId, removal);
    } else {
      String id = member.get().id();
      master.node().send(new LinkRequest.RemoveMember(id));
      master.requests.memberRemoval =
          Optional.of(
              new MemberRemoval(requestId, removal, id, ctx.now + RemovalHandler.WAIT_MILLIS));
    }
    return Optional.empty();
  }

  /** The master has answered REPLICATION REMOVE. */
  void answered(Optional<String> error) {
    if (error.isPresent() && master.requests.memberRemoval.isPresent()) {
      new RemovalHandler(ctx, master).refuse(error.get());
    }
  }

  void awaitMaster(MemberRemoval request) {
    if (ServerViews.ledBy(master, master.node())
        .filter(v -> !v.hasMember(request.memberId()))
        .isPresent()) {
      new RemovalHandler(ctx, master).propagate(request.requestId(), request.removal());
    } else if (ctx.isDue(request.until())) {
      new RemovalHandler(ctx, master)
          .refuse(
              "NOREPLICAS The master has not committed the smaller replica set: start the other"
                  + " replicas and repeat the command");
    } else {
      master.node().pollInfo(RemovalHandler.POLL_MILLIS);
    }
  }
}
