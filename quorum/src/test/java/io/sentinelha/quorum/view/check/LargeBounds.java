package io.sentinelha.quorum.view.check;

import static io.sentinelha.quorum.view.check.Action.CRASH;
import static io.sentinelha.quorum.view.check.Action.CUT;
import static io.sentinelha.quorum.view.check.Action.FETCH;
import static io.sentinelha.quorum.view.check.Action.INTERRUPTED_SYNC;
import static io.sentinelha.quorum.view.check.Action.LOSE_DISK;
import static io.sentinelha.quorum.view.check.Action.PROPOSE;
import static io.sentinelha.quorum.view.check.Action.REBOOT;
import static io.sentinelha.quorum.view.check.Action.REMEMBER;
import static io.sentinelha.quorum.view.check.Action.RESTART_ALL;
import static io.sentinelha.quorum.view.check.Action.SAVE;
import static io.sentinelha.quorum.view.check.Action.SLOW_REWRITE;
import static io.sentinelha.quorum.view.check.Action.SWAP;
import static io.sentinelha.quorum.view.check.Action.WRITE;
import static io.sentinelha.quorum.view.check.Bounds.group;

import java.time.Duration;
import java.util.List;

/** {@code make check-protocol}: prints the bounds and the number of states of each larger run. */
public final class LargeBounds {

  private LargeBounds() {}

  public static void main(String[] args) {
    Bounds competing = group(3, 1).leaders(2, 3).allow(WRITE);
    List<Bounds> all =
        List.of(
            competing.allow(WRITE, LOSE_DISK),
            competing.allow(FETCH),
            competing.allow(PROPOSE, LOSE_DISK),
            competing.allow(WRITE, CRASH, LOSE_DISK),
            competing.fromEmptyServers().leaders(1, 2).allow(FETCH, LOSE_DISK),
            competing.leaders(2).allow(PROPOSE, LOSE_DISK, REBOOT),
            competing.leaders(2).allow(WRITE, CRASH, LOSE_DISK, PROPOSE),
            competing.allow(SAVE, SAVE, RESTART_ALL),
            competing.leaders(2).allow(SWAP, SWAP, LOSE_DISK),
            competing.leaders(2).allow(SWAP, PROPOSE, LOSE_DISK),
            competing.leaders(2).allow(SLOW_REWRITE, CRASH, PROPOSE),
            competing.fromEmptyServers().leaders(1, 2).allow(REMEMBER, LOSE_DISK),
            competing.leaders(2).withEmptySpare().allow(PROPOSE, REMEMBER, LOSE_DISK),
            competing.allow(CUT),
            competing.leaders(2).allow(SLOW_REWRITE, CRASH, FETCH),
            competing.leaders(2).allow(WRITE, SAVE, SAVE, RESTART_ALL),
            group(4, 1).leaders(2, 3).allow(WRITE),
            group(4, 2).leaders(2).allow(WRITE, REBOOT, LOSE_DISK),
            group(3, 2).leaders(2).allow(WRITE, FETCH, REBOOT, LOSE_DISK),
            group(2, 1).leaders(2, 3).allow(WRITE, FETCH, INTERRUPTED_SYNC, REBOOT),
            group(2, 1).leaders(2, 3).allow(WRITE, PROPOSE, PROPOSE, LOSE_DISK, LOSE_DISK));
    for (Bounds bounds : all) {
      long start = System.nanoTime();
      ModelChecker.Result result = ModelChecker.check(bounds);
      long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();
      System.out.printf("%,11d states %4d s  %s%n", result.states(), seconds, bounds);
      if (result.violation().isPresent()) {
        System.out.println(result.violation().get());
        System.exit(1);
      }
    }
  }
}
