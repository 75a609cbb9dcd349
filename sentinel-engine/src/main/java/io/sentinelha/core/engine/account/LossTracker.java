package io.sentinelha.core.engine.account;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Account.Loss;
import io.sentinelha.core.engine.Account.Moment;
import io.sentinelha.core.engine.Account.What;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import java.util.Optional;

/**
 * Refines the loss estimate after a failover or a restart as INFO replies arrive, and emits the
 * updated failover record. It runs until the next attempt begins.
 */
final class LossTracker {

  private final EngineContext ctx;
  private final LossPublisher publisher;

  private Optional<LossEstimate> lossCount = Optional.empty();

  /** The finished record, while it can still be updated. */
  private Optional<Account> ended = Optional.empty();

  LossTracker(EngineContext ctx, LossPublisher publisher) {
    this.ctx = ctx;
    this.publisher = publisher;
  }

  boolean isCounting() {
    return lossCount.isPresent();
  }

  /** Starts an estimate once the new master is known. */
  void count(LossEstimate begun) {
    lossCount = Optional.of(begun);
  }

  void ended(Account account) {
    ended = Optional.of(account);
    publisher.publish(account);
  }

  void reset() {
    lossCount = Optional.empty();
    ended = Optional.empty();
  }

  /** The current estimate; empty if none was started. */
  Optional<Loss> loss() {
    return lossCount.map(LossEstimate::loss);
  }

  void infoReceived(DataNode node) {
    if (lossCount.isEmpty()) {
      return;
    }
    LossEstimate before = lossCount.get();
    LossEstimate after = before.infoReceived(node);
    lossCount = Optional.of(after);
    boolean changed = before.isBack() != after.isBack() || !after.loss().equals(before.loss());
    if (ended.isPresent() && changed) {
      Optional<Moment> back =
          after.isBack() && !before.isBack() ? Optional.of(isBack(node)) : Optional.empty();
      Account more = ended.get().with(back, after.loss());
      ended = Optional.of(more);
      ctx.emit(new Effect.RecordFailover(more));
      publisher.publish(more);
    }
  }

  private Moment isBack(DataNode node) {
    String role = node.role.reported == Role.PRIMARY ? "master" : "replica";
    String details = "reports that it is a " + role;
    return new Moment(ctx.now, What.FORMER_IS_BACK, node.address.toString(), details);
  }
}
