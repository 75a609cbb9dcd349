package io.sentinelha.it.checker.power;

import io.sentinelha.it.checker.power.PowerSchedule.PowerAction;
import io.sentinelha.it.checker.power.PowerSchedule.PowerStep;
import io.sentinelha.it.checker.power.PowerSchedule.Round;
import io.sentinelha.it.checker.power.PowerSchedule.Seat;
import io.sentinelha.testkit.ServerBinary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Draws a {@link PowerSchedule} from a seed. */
final class PowerScheduleGenerator {

  /** The limit of a shutdown without a power failure: systemd's default for stopping a unit. */
  private static final int MAINS_MILLIS = 90_000;

  /** About as long as a hook runs when it need not wait. */
  private static final int HOOK_MILLIS = 2_500;

  private final SplittableRandom random;

  private PowerScheduleGenerator(long seed) {
    random = new SplittableRandom(seed);
  }

  static PowerSchedule draw(long seed) {
    return new PowerScheduleGenerator(seed).schedule(seed);
  }

  private PowerSchedule schedule(long seed) {
    ServerBinary newer = chance(50) ? ServerBinary.REDIS_8 : ServerBinary.VALKEY_9;
    ServerBinary server = chance(60) ? ServerBinary.REDIS : newer;
    boolean appendOnly = chance(40);
    boolean tls = chance(25);
    List<Round> rounds = chance(30) ? List.of(round(), round()) : List.of(round());
    // Drawn last, so that it leaves the other draws of a seed alone.
    boolean isLossless = appendOnly && !chance(50);
    return new PowerSchedule(seed, server, appendOnly, tls, isLossless, rounds);
  }

  private Round round() {
    List<Seat> snapshots = seats().stream().filter(seat -> chance(15)).toList();
    List<Seat> affected = seats().subList(0, chance(70) ? 3 : random.nextInt(1, 3));
    Optional<PowerStep> earlyStop =
        chance(30) ? Optional.of(stop(affected.get(0), 0)) : Optional.empty();
    // Machines often stop for one reason, such as a UPS that signals all of them.
    boolean allShutDown = chance(50);
    int power = powerMillis();
    List<PowerStep> stops = new ArrayList<>();
    for (Seat seat : affected.subList(earlyStop.isPresent() ? 1 : 0, affected.size())) {
      stops.add(
          allShutDown
              ? new PowerStep(seat, delay(), PowerAction.SHUT_DOWN, power)
              : stop(seat, delay()));
    }
    List<PowerStep> boots = new ArrayList<>();
    for (Seat seat : affected) {
      boots.add(boot(seat));
      if (chance(15)) {
        boots.add(stop(seat, random.nextInt(HOOK_MILLIS)));
        boots.add(boot(seat));
      }
    }
    if (!stops.isEmpty() && chance(70)) {
      return new Round(snapshots, earlyStop, List.of(stops, boots));
    }
    // In a single wave, one machine can boot while another is still stopping.
    stops.addAll(boots);
    return new Round(snapshots, earlyStop, List.of(stops));
  }

  private PowerStep stop(Seat seat, int delay) {
    return switch (random.nextInt(5)) {
      case 0, 1 -> new PowerStep(seat, delay, PowerAction.SHUT_DOWN, powerMillis());
      case 2, 3 -> new PowerStep(seat, delay, PowerAction.CUT, 0);
      default ->
          new PowerStep(seat, delay, PowerAction.CUT_IN_STOP_HOOK, random.nextInt(HOOK_MILLIS));
    };
  }

  /** A UPS lasts longer than the 10 s for which a stopping Redis waits for its replicas. */
  private int powerMillis() {
    return chance(70) ? random.nextInt(20_000, 30_000) : MAINS_MILLIS;
  }

  private PowerStep boot(Seat seat) {
    return new PowerStep(seat, delay(), PowerAction.BOOT, 0);
  }

  /** At once, a moment later, or after the others have had time to mark a machine as down. */
  private int delay() {
    return switch (random.nextInt(5)) {
      case 0, 1 -> 0;
      case 2, 3 -> random.nextInt(4_000);
      default -> random.nextInt(4_000, 12_000);
    };
  }

  private List<Seat> seats() {
    List<Seat> shuffled = new ArrayList<>();
    for (Seat seat : Seat.values()) {
      shuffled.add(random.nextInt(shuffled.size() + 1), seat);
    }
    return shuffled;
  }

  private boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }
}
