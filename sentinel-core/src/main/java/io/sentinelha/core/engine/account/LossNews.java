package io.sentinelha.core.engine.account;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Account.Loss;
import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.Optional;

/** Publishes the {@code +loss} event, and again whenever the estimate changes. */
final class LossNews {

  private final Context ctx;
  private final WatchedPrimary primary;

  private String about = "";
  private Optional<Loss> last = Optional.empty();

  LossNews(Context ctx, WatchedPrimary primary) {
    this.ctx = ctx;
    this.primary = primary;
  }

  Optional<Loss> last() {
    return last;
  }

  /** Called when a failover record is finished or updated. */
  void tell(Account account) {
    if (account.loss().isEmpty()) {
      return;
    }
    Loss loss = account.loss().get();
    boolean isKnown = about.equals(account.id()) && last.filter(l -> isSame(l, loss)).isPresent();
    about = account.id();
    last = Optional.of(loss);
    if (!isKnown) {
      ctx.announce(
          Notices.loss(primary, account.from(), account.to().orElse(account.from()), loss));
    }
  }

  private static boolean isSame(Loss one, Loss other) {
    return one.certainty() == other.certainty() && one.bytes().equals(other.bytes());
  }

  void pass(Archive archive) {
    about = archive.value(String.class, about);
    last = archive.optional(Loss.class, last);
  }
}
