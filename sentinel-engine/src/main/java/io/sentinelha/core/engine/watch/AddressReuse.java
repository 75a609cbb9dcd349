package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.HelloMessage;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MasterRegistry;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.Occupant;
import io.sentinelha.core.engine.model.Occupant.Evidence;
import java.util.List;
import java.util.stream.Stream;

/**
 * Recognizes another group's server at the last address of a deleted host name. A name that does
 * not resolve is no evidence, because DNS may be down. It only stops DNS from vouching for a new
 * process, which is then another group's if one of these holds:
 *
 * <ul>
 *   <li>It carries that group's hellos.
 *   <li>Another monitored group has a node at its address.
 *   <li>It replicates from or to unknown servers only, and shares no history with the group.
 * </ul>
 *
 * <p>A lone server with keys of no history that a running member knows may be another
 * application's, or the group's own after it has loaded an append-only file. It counts as down
 * until its name resolves or a member connects to it, which is safe in both cases.
 *
 * <p>A cache can answer for a deleted name, so the last two together outweigh a name that resolves.
 * Another group can also inherit several addresses, so new processes that are linked only to each
 * other must have the roles that the group knows.
 */
public record AddressReuse(EngineContext ctx, MasterRegistry registry, MonitoredMaster master) {

  /** A limit is needed because any client that may publish can make up names. */
  private static final int MAX_OTHER_NAMES = 100;

  /** Whether an INFO reply is from the group's own server. Otherwise the node is disconnected. */
  public boolean admits(DataNode node, NodeInfo reply) {
    if (!HostName.isName(node.address.host())) {
      return true;
    }
    String runId = reply.runId();
    node.occupant = new Occupant(runId, judge(node, runId, reply));
    if (node.occupant.isForeign()) {
      node.link.closeAll(); // The next connection looks the name up again.
      master.scheduleEvaluation();
    }
    return !node.occupant.isForeign() && !node.occupant.isAwaited();
  }

  private Evidence judge(DataNode node, String runId, NodeInfo reply) {
    boolean isSameProcess = runId.equals(node.occupant.runId());
    Evidence earlier = isSameProcess ? node.occupant.evidence() : Evidence.NONE;
    List<Endpoint> linked = linkedTo(reply);
    if (earlier == Evidence.MEMBER || linked.stream().anyMatch(master.topology::has)) {
      return Evidence.MEMBER;
    }
    boolean isLinkedElsewhere =
        !linked.isEmpty() && !master.replicas().isEmpty() && !mayBeRelated(node, reply);
    boolean isLinkedToAlias =
        linked.stream().map(master.topology::canonicalAddress).anyMatch(master.topology::has);
    if (ctx.names.isUnresolvable(node.address)) {
      if (earlier == Evidence.OTHER_HELLOS
          || earlier == Evidence.FOREIGN
          || (isLinkedElsewhere && !isLinkedToAlias)
          || isClaimed(node)) {
        return Evidence.FOREIGN;
      }
      if (earlier == Evidence.KNOWN_ROLE) {
        return earlier;
      }
      if (isLinkedToMember(linked) || sharesHistory(node, reply)) {
        return Evidence.NONE;
      }
      if (isLinkedToAlias && !hasKnownRole(node, reply)) {
        return Evidence.UNVOUCHED;
      }
      boolean hasUnknownKeys = linked.isEmpty() && reply.keys().orElse(0) > 0 && hasWitness(node);
      if (hasUnknownKeys && earlier == Evidence.UNVOUCHED) {
        return earlier;
      }
      boolean isNew =
          isSameProcess
              ? earlier != Evidence.NONE
              : isLinkedToAlias || !node.occupant.equals(Occupant.NONE);
      if (isNew && mayYetCarryHellos(node)) {
        return Evidence.AWAITED;
      }
      if (hasUnknownKeys) {
        return Evidence.UNVOUCHED;
      }
      return isLinkedToAlias ? Evidence.KNOWN_ROLE : Evidence.NONE;
    }
    if (isLinkedElsewhere && linked.stream().allMatch(AddressReuse::isNamed) && isClaimed(node)) {
      return Evidence.FOREIGN;
    }
    if (isLinkedToAlias || node.occupant.equals(Occupant.NONE)) {
      return Evidence.MEMBER;
    }
    if (earlier == Evidence.OTHER_HELLOS) {
      ctx.lookUp(node.address.host(), ""); // A connection outlives the name's record.
      return earlier;
    }
    return Evidence.NONE;
  }

  /** The group's own servers restart in the roles that their files have. */
  private boolean hasKnownRole(DataNode node, NodeInfo reply) {
    return reply
        .upstream()
        .link()
        .master()
        .map(master.topology::canonicalAddress)
        .map(followed -> node != master.node() && followed.equals(master.node().address))
        .orElse(node == master.node());
  }

  private boolean mayYetCarryHellos(DataNode node) {
    return !node.link.isOpenSince(ctx.now - 3 * ctx.tuning.of(TunablePeriod.PUBLISH_PERIOD) / 2);
  }

  /** Notes which groups' hellos a node carries. */
  public void helloReceived(DataNode node, String payload) {
    // Until the first INFO on a connection, the occupant may be an earlier process.
    boolean isCurrent =
        node.occupant.isAwaited() || node.link.isOpenSince(node.info().receivedAt());
    if (!isNamed(node.address) || !isCurrent) {
      return;
    }
    HelloMessage.parse(payload)
        .map(HelloMessage::masterName)
        .filter(name -> !name.equals(master.name) && !master.otherNames.contains(name))
        .ifPresent(name -> otherNameSeen(node, name));
  }

  private void otherNameSeen(DataNode node, String name) {
    Evidence evidence = node.occupant.evidence();
    if (evidence == Evidence.MEMBER && master.otherNames.size() < MAX_OTHER_NAMES) {
      master.otherNames.add(name);
    } else if (evidence == Evidence.NONE
        || evidence == Evidence.AWAITED
        || evidence == Evidence.KNOWN_ROLE) {
      node.occupant = node.occupant.with(Evidence.OTHER_HELLOS);
      node.scheduleInfo();
      master.scheduleEvaluation();
    }
  }

  private static List<Endpoint> linkedTo(NodeInfo reply) {
    return Stream.concat(
            reply.replication().attached().all().stream(),
            reply.upstream().link().master().stream())
        .toList();
  }

  /** A replica that has not reached its master cannot show the group's history yet. */
  private boolean mayBeRelated(DataNode node, NodeInfo reply) {
    return (reply.upstream().link().master().isPresent() && !reply.upstream().link().isUp())
        || sharesHistory(node, reply);
  }

  private boolean sharesHistory(DataNode node, NodeInfo reply) {
    NodeData data = NodeData.UNKNOWN.updatedBy(reply, false);
    return members().anyMatch(other -> other != node && data.sharesIdWith(other.data()));
  }

  /** Whether another member is up and has the group's data, so that the group can do without it. */
  private boolean hasWitness(DataNode node) {
    return members()
        .anyMatch(other -> other != node && !other.isDown() && other.data().history().isPresent());
  }

  /** A member whose connection has ended since its last INFO may have been replaced too. */
  private boolean isLinkedToMember(List<Endpoint> linked) {
    List<Endpoint> addresses = linked.stream().map(master.topology::canonicalAddress).toList();
    return members()
        .filter(other -> addresses.contains(other.address))
        .anyMatch(
            other -> !isNamed(other.address) || other.link.isOpenSince(other.info().receivedAt()));
  }

  private Stream<DataNode> members() {
    return master.nodes().stream()
        .filter(other -> !isNamed(other.address) || other.occupant.evidence() == Evidence.MEMBER);
  }

  /** Two groups that share a node are one group under two names. */
  private boolean isClaimed(DataNode node) {
    Endpoint place = ctx.names.placeOf(node.address);
    return registry.masters().stream()
        .filter(other -> !master.otherNames.contains(other.name))
        .filter(other ->
            other.nodes().stream().anyMatch(n -> ctx.names.placeOf(n.address).equals(place)))
        .anyMatch(other -> master.nodes().stream().noneMatch(n -> other.topology.has(n.address)));
  }

  private static boolean isNamed(Endpoint address) {
    return HostName.isName(address.host());
  }
}
