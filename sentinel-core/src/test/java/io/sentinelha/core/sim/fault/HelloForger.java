package io.sentinelha.core.sim.fault;

import io.sentinelha.core.cluster.Secret;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.HelloMessage;
import io.sentinelha.core.hello.HelloAuth;
import io.sentinelha.core.sim.InvariantViolation;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulationObserver;
import io.sentinelha.core.sim.SimulationRun;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * A client that reads the hello channel of every server, and publishes made-up, altered and
 * repeated hellos. It also checks that none of its messages reaches an engine.
 */
public final class HelloForger implements SimulationObserver {

  public static final String RULE = "what a client publishes changes nothing";

  public static final HelloAuth REQUIRED =
      new HelloAuth(List.of(new Secret("the supervisors' own secret")), true);

  private static final long SALT = 0x4e110L;
  private static final int MAX_PAUSE_MILLIS = 300;
  private static final int RECENT = 30;

  private record Seen(SimulatedDataServer server, String message) {}

  private final SimulationRun world;
  private final SplittableRandom random;
  private final List<Seen> seen = new ArrayList<>();

  /** By identity, because a copy equals its original. */
  private final Set<String> sent = Collections.newSetFromMap(new IdentityHashMap<>());

  public HelloForger(SimulationRun world) {
    this.world = world;
    this.random = new SplittableRandom(world.seed ^ SALT);
    world.observe(this);
  }

  /** Publishes at random from now on. */
  public void start() {
    if (!seen.isEmpty()) {
      int among = random.nextBoolean() ? seen.size() : Math.min(RECENT, seen.size());
      forge(seen.get(seen.size() - 1 - random.nextInt(among)));
    }
    world.scheduler.in(1 + random.nextInt(MAX_PAUSE_MILLIS), this::start);
  }

  private void forge(Seen original) {
    SimulatedDataServer server = original.server();
    String message = original.message();
    switch (random.nextInt(5)) {
      case 0 -> publish(server, madeUp(server));
      case 1 -> publish(server, madeUp(server) + withLaterSequence(message));
      case 2 -> publish(anyServer(), message);
      default -> publish(server, message);
    }
  }

  /** A new voter that names one of the group's servers as the master, in a later epoch. */
  private String madeUp(SimulatedDataServer server) {
    int n = 1 + random.nextInt(9);
    Endpoint sender = new Endpoint("10.9.1." + n, 26379);
    String id = Integer.toString(n).repeat(40);
    return new HelloMessage(sender, id, 100, server.group, server.address, 100).format();
  }

  /** What a signed message has after its hello, so that only the MAC tells the difference. */
  private static String withLaterSequence(String message) {
    String[] fields = message.substring(message.indexOf(' ')).split(":", -1);
    fields[3] += "000";
    return String.join(":", fields);
  }

  private SimulatedDataServer anyServer() {
    return world.servers().get(random.nextInt(world.servers().size()));
  }

  /** Publishes all that it has seen, on the same servers and in the same order. */
  public void repeatAll() {
    List.copyOf(seen).forEach(old -> publish(old.server(), old.message()));
  }

  public void publish(SimulatedDataServer server, String message) {
    if (server.isRunning()) {
      String copy = String.valueOf(message.toCharArray());
      sent.add(copy);
      server.publish(copy);
    }
  }

  @Override
  public void helloPublished(SimulatedDataServer node, String message) {
    seen.add(new Seen(node, message));
  }

  @Override
  public void helloAccepted(SimulatedSentinel who, String message) {
    if (sent.contains(message)) {
      throw new InvariantViolation(world, RULE, who + " accepts " + message);
    }
  }
}
