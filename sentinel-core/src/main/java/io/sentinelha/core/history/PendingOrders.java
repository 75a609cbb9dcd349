package io.sentinelha.core.history;

import io.sentinelha.core.engine.Account;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Who has asked this supervisor to change a master, until the record of that attempt arrives. The
 * engine knows no users. Thread-safe.
 */
final class PendingOrders {
  /** An identity of its own, because one user may send two requests. */
  private static final class Order {
    final String who;

    Order(String who) {
      this.who = who;
    }
  }

  private final Map<String, Order> byMaster = new HashMap<>();
  private final Map<String, String> lastRecord = new HashMap<>();

  /** The engine refuses a request while another runs. The result withdraws a refused one. */
  synchronized Runnable add(String master, String who) {
    Order order = new Order(who);
    byMaster.putIfAbsent(master, order);
    return () -> withdraw(master, order);
  }

  private synchronized void withdraw(String master, Order order) {
    byMaster.remove(master, order);
  }

  /** Present once, for the first version of the record that an order has led to. */
  synchronized Optional<String> take(Account account) {
    boolean isOwnOrder =
        account.cause() == Account.Cause.ORDERED
            && (account.standing() == Account.Standing.LEADER
                || account.standing() == Account.Standing.CANDIDATE);
    if (!isOwnOrder || account.id().equals(lastRecord.put(account.primary(), account.id()))) {
      return Optional.empty();
    }
    return Optional.ofNullable(byMaster.remove(account.primary())).map(order -> order.who);
  }
}
