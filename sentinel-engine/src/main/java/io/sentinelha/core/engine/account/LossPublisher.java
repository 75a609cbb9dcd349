package io.sentinelha.core.engine.account;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Account.Loss;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Optional;

/** Publishes the {@code +loss} event, and again whenever the estimate changes. */
final class LossPublisher {

  private final MonitoredMaster master;

  private String recordId = "";
  private Optional<Loss> last = Optional.empty();

  LossPublisher(MonitoredMaster master) {
    this.master = master;
  }

  Optional<Loss> last() {
    return last;
  }

  /** Called when a failover record is finished or updated. */
  void publish(Account account) {
    if (account.loss().isEmpty()) {
      return;
    }
    Loss loss = account.loss().get();
    boolean isKnown =
        recordId.equals(account.id()) && last.filter(l -> isSame(l, loss)).isPresent();
    recordId = account.id();
    last = Optional.of(loss);
    if (!isKnown) {
      master.events.loss(account.from(), account.to().orElse(account.from()), loss);
    }
  }

  private static boolean isSame(Loss one, Loss other) {
    return one.certainty() == other.certainty() && one.bytes().equals(other.bytes());
  }
}
