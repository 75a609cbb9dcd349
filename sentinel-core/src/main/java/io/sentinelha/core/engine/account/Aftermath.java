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
 * What becomes known after a switch, or after a restart that cost data: the nodes report, and the
 * account is handed out once more with what was lost. Goes on until the next attempt begins.
 */
final class Aftermath {

  private final Context ctx;
  private final LossNews news;

  private Optional<LossCount> lossCount = Optional.empty();

  /** The account of what is over, as long as it may be completed. */
  private Optional<Account> ended = Optional.empty();

  Aftermath(Context ctx, LossNews news) {
    this.ctx = ctx;
    this.news = news;
  }

  boolean isCounting() {
    return lossCount.isPresent();
  }

  /** Who takes the primary's place is known; the primary is still the one watched. */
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

  /** What was lost as far as it is known; empty without a switch. */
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
