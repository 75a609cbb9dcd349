package io.sentinelha.core.engine.bundled;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.Fencing;
import io.sentinelha.core.engine.failover.RemovalTracker;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.Promising;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerSupervisor;
import io.sentinelha.core.engine.model.ProtocolListener;
import io.sentinelha.quorum.view.Member;

/** Keeps the remembered view current at every level, and finishes a view change or a removal. */
public record BundledListener(EngineContext ctx, MonitoredMaster master)
    implements ProtocolListener {

  @Override
  public void infoProcessed(DataNode node) {
    new GroupMemory(master).serverReported(node);
    if ((Fencing.isManaged(master) || master.rememberedView.isPresent())
        && (master.isDown() || ServerViews.ledBy(master, master.node()).isEmpty())) {
      discoverMembers();
    }
  }

  @Override
  public void nodeReplied(DataNode node, Event.OfConnection reply) {
    if (reply instanceof Event.MemberRemoved e) {
      new BundledRemoval(ctx, master).answered(e.error());
    } else if (reply instanceof Event.ProtocolAnswered e) {
      PromiseRound.answered(ctx, master, node, e);
    }
  }

  @Override
  public void peerReplied(PeerSupervisor peer, Event.OfConnection reply) {
    if (reply instanceof Event.InfoAnswered e) {
      e.info()
          .map(info -> info.voting().rememberedViews().get(master.name))
          .ifPresent(new GroupMemory(master)::peerReported);
    }
  }

  @Override
  public boolean awaitsInfo(DataNode replica) {
    return new BundledMaintenance(ctx, master).isAwaited(replica);
  }

  @Override
  public void advanceRemoval() {
    master.requests.memberRemoval.ifPresent(new BundledRemoval(ctx, master)::awaitMaster);
  }

  @Override
  public void runStage(Failover stage) {
    if (stage instanceof Promising promising) {
      PromiseRound.run(ctx, master, promising);
    }
  }

  /** A view change needs the members that this supervisor has never seen attached, too. */
  private void discoverMembers() {
    for (Member member : ServerViews.knownMembers(master)) {
      master
          .topology
          .parse(member.address())
          .ifPresent(new RemovalTracker(ctx, master)::addUnlessRemoved);
    }
  }
}
