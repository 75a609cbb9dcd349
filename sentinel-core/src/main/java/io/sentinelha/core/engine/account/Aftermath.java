package io.sentinelha.core.engine.account;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Account.Loss;
import io.sentinelha.core.engine.Account.Moment;
import io.sentinelha.core.engine.Account.What;
import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.model.DataNode;
import java.util.Optional;

/**
 * Refines the loss estimate after a failover or a restart as INFO replies arrive, and emits the
 * updated failover record. It runs until the next attempt begins.
 */
final class Aftermath {

  private final Context ctx;
  private final LossNews news;

  private Optional<LossCount> lossCount = Optional.empty();

  /** The finished record, while it can still be updated. */
  private Optional<Account> ended = Optional.empty();

  Aftermath(Context ctx, LossNews news) {
    this.ctx = ctx;
    this.news = news;
  }

  boolean isCounting() {
    return lossCount.isPresent();
  }

  /** Starts an estimate once the new master is known. */
  void count(LossCount begun) {
    lossCount = Optional.of(begun);
  }

  void ended(Account account) {
    ended = Optional.of(account);
    news.tell(account);
  }

  void forget() {
    lossCount = Optional.empty();
    ended = Optional.empty();
  }

  /** The current estimate; empty if none was started. */
  Optional<Loss> loss() {
    return lossCount.map(LossCount::loss);
  }

  void reported(DataNode node) {
    if (lossCount.isEmpty()) {
      return;
    }
    LossCount before = lossCount.get();
    LossCount after = before.reported(node);
    lossCount = Optional.of(after);
    boolean isNews = before.isBack() != after.isBack() || !after.loss().equals(before.loss());
    if (ended.isPresent() && isNews) {
      Optional<Moment> back =
          after.isBack() && !before.isBack() ? Optional.of(isBack(node)) : Optional.empty();
      Account more = ended.get().with(back, after.loss());
      ended = Optional.of(more);
      ctx.emit(new Effect.Chronicle(more));
      news.tell(more);
    }
  }

  private Moment isBack(DataNode node) {
    String role = node.role().reported() == Role.PRIMARY ? "master" : "replica";
    String details = "reports that it is a " + role;
    return new Moment(ctx.now, What.FORMER_IS_BACK, node.address.toString(), details);
  }

  void pass(Archive archive) {
    lossCount = archive.optional(LossCount.class, lossCount);
    ended = archive.optional(Account.class, ended);
  }
}
