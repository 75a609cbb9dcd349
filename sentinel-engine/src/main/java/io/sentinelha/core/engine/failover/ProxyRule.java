package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.quorum.stock.AliasedRule;
import io.sentinelha.quorum.stock.ConfirmationRule;
import io.sentinelha.quorum.stock.ServerSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells the proxies which replicas count, in a lossless group whose writes they confirm. */
record ProxyRule(EngineContext ctx, MonitoredMaster master) {

  /** Empty at the other levels, and for bundled servers. */
  Optional<AliasedRule> answer() {
    return ctx.durability
        .savedMaster(master.name)
        .filter(saved -> saved.settings().isLossless() && !master.protocol().masterConfirmsWrites())
        .map(this::answerOf);
  }

  private AliasedRule answerOf(DurableState.Primary saved) {
    ConfirmationRule rule = ruleOf(saved);
    return new AliasedRule(rule, saved.address().toString(), aliases(rule.set().members()));
  }

  /** Only what is saved counts, or a proxy could rely on a rule that a restart undoes. */
  private static ConfirmationRule ruleOf(DurableState.Primary saved) {
    List<String> servers =
        Stream.concat(Stream.of(saved.address()), saved.replicas().stream())
            .map(Endpoint::toString)
            .toList();
    ServerSet known = new ServerSet(servers, saved.settings().enforcedGuard().syncReplicas());
    return ConfirmationRule.of(saved.stock().replicaSet(), known);
  }

  /** The other addresses by which this supervisor would itself recognize a member now. */
  private Map<String, String> aliases(List<String> members) {
    Map<String, String> aliases = new LinkedHashMap<>();
    for (String member : members) {
      Optional<Endpoint> known = master.topology.parse(member);
      master.nodes().stream()
          .filter(node -> known.equals(Optional.of(node.address)))
          .flatMap(this::addressesOf)
          .map(Endpoint::toString)
          .filter(address -> !members.contains(address))
          .forEach(address -> aliases.put(address, member));
    }
    return aliases;
  }

  private Stream<Endpoint> addressesOf(DataNode node) {
    return Stream.concat(
            Stream.of(node.address, ctx.names.resolve(node.address)), node.otherAddresses())
        .filter(address -> master.topology.canonicalAddress(address).equals(node.address));
  }
}
