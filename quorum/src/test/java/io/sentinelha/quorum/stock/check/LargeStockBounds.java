package io.sentinelha.quorum.stock.check;

import static io.sentinelha.quorum.stock.check.Fault.ELECTION;
import static io.sentinelha.quorum.stock.check.Fault.EMPTY_DISK;
import static io.sentinelha.quorum.stock.check.Fault.K_CHANGE;
import static io.sentinelha.quorum.stock.check.Fault.LOST_STATE;
import static io.sentinelha.quorum.stock.check.Fault.REMOVAL;
import static io.sentinelha.quorum.stock.check.Fault.RESTART;
import static io.sentinelha.quorum.stock.check.Fault.SET_CHANGE;
import static io.sentinelha.quorum.stock.check.Fault.SHORT_FILE;
import static io.sentinelha.quorum.stock.check.Fault.SIGHTING;
import static io.sentinelha.quorum.stock.check.Fault.SLOW_REWRITE;
import static io.sentinelha.quorum.stock.check.Fault.WRITE;
import static io.sentinelha.quorum.stock.check.StockBounds.Files.EVERYSEC;
import static io.sentinelha.quorum.stock.check.StockBounds.Files.SNAPSHOTS;
import static io.sentinelha.quorum.stock.check.StockBounds.group;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/** {@code make check-protocol}: the larger runs, and then the removal of each rule. */
public final class LargeStockBounds {

  private LargeStockBounds() {}

  public static void main(String[] args) throws Exception {
    for (StockBounds bounds : bounds()) {
      long start = System.nanoTime();
      StockChecker.Result result = StockChecker.check(bounds);
      long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();
      System.out.printf("%,11d states %4d s  %s%n", result.states(), seconds, bounds);
      if (result.violation().isPresent()) {
        System.out.println(result.violation().get());
        System.exit(1);
      }
    }
    for (StockMutation mutation : StockMutation.values()) {
      String violation = mutation.check(Files.createTempDirectory("mutant"));
      System.out.printf("%s: %s%n", mutation, violation.isEmpty() ? "NOT CAUGHT" : violation);
      if (violation.isEmpty()) {
        System.exit(1);
      }
    }
  }

  static List<StockBounds> bounds() {
    StockBounds one = group(3, 1).allow(WRITE).promotions(1);
    StockBounds two = one.promotions(1);
    return List.of(
        one.allow(RESTART, RESTART, RESTART),
        one.allow(SHORT_FILE, EMPTY_DISK),
        one.with(EVERYSEC).allow(SHORT_FILE, RESTART, RESTART),
        one.with(SNAPSHOTS).allow(SHORT_FILE, RESTART, RESTART),
        one.allow(SLOW_REWRITE, RESTART, RESTART),
        one.withPriorityZero().allow(RESTART),
        one.allow(ELECTION, RESTART, SIGHTING),
        one.withProxy(2).allow(ELECTION, SET_CHANGE),
        one.withProxy(3).allow(ELECTION, SET_CHANGE),
        one.withProxy(0).withOneVoter().allow(ELECTION, SET_CHANGE),
        one.withProxy(3).withOneVoter().allow(ELECTION, SET_CHANGE, REMOVAL),
        one.withProxy(3).allow(REMOVAL, EMPTY_DISK),
        one.withProxy(3).allow(REMOVAL, K_CHANGE, LOST_STATE),
        one.withProxy(3).withOneVoter().allow(ELECTION, SET_CHANGE, K_CHANGE),
        group(3, 2)
            .allow(WRITE)
            .promotions(1)
            .withProxy(3)
            .withOneVoter()
            .allow(ELECTION, SET_CHANGE, K_CHANGE),
        group(4, 1).allow(WRITE).promotions(1).allow(EMPTY_DISK),
        group(4, 2).allow(WRITE).promotions(1).allow(EMPTY_DISK, RESTART),
        group(4, 1).allow(WRITE).promotions(1).withProxy(3).allow(SET_CHANGE),
        two.allow(RESTART),
        two.allow(SHORT_FILE),
        two.allow(EMPTY_DISK),
        two.allow(LOST_STATE),
        two.withOneVoter().with(SNAPSHOTS).allow(SHORT_FILE, RESTART),
        two.withOneVoter().with(SNAPSHOTS).allow(ELECTION, SHORT_FILE),
        two.withOneVoter().promotions(1));
  }
}
