package io.sentinelha.server.diff;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.testkit.ServerBinary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Runs one command sequence on Redis and on this server, and compares replies and data. */
final class SequenceComparison {

  private static final int PIPELINE_DEPTH = 200;
  private static final int MAX_EXPIRY_POLLS = 1_000;
  private static final long REST_NANOS = 4_000_000;

  private static final byte[] QUEUED = "+QUEUED\r\n".getBytes(ISO_8859_1);

  /** Returns 1 if a key of any database expires within half a second. */
  private static final String EXPIRES_SOON =
      """
      for database = 0, 15 do
        redis.call('select', database)
        for _, key in ipairs(redis.call('keys', '*')) do
          local left = redis.call('pttl', key)
          if left >= 0 and left < 500 then return 1 end
        end
      end
      return 0
      """;

  private final ReplyComparator judge;

  /** The commands queued in the open transaction. */
  private final List<Step> queued = new ArrayList<>();

  private final int realPort;
  private final int ourPort;

  /**
   * The first difference.
   *
   * @param index of the step; the number of steps if the data differs at the end
   */
  record Difference(int index, Step step, String real, String ours) {
    @Override
    public String toString() {
      return "step " + index + ": " + step + "\n  real: " + real + "\n  ours: " + ours;
    }
  }

  SequenceComparison(int realPort, int ourPort) {
    this(ServerBinary.REDIS, realPort, ourPort);
  }

  SequenceComparison(ServerBinary reference, int realPort, int ourPort) {
    this.judge = new ReplyComparator(reference);
    this.realPort = realPort;
    this.ourPort = ourPort;
  }

  /** How often differences were accepted, by reason. */
  Map<String, Integer> accepted() {
    return judge.accepted();
  }

  /** Empties both servers, and compares replies and the data that they lead to. */
  Optional<Difference> run(List<Step> steps, boolean resp3) {
    return run(steps, resp3, true);
  }

  /** Like {@link #run(List, boolean)}, without flushing the servers first. */
  Optional<Difference> runWithoutFlush(List<Step> steps) {
    return run(steps, false, false);
  }

  private Optional<Difference> run(List<Step> steps, boolean resp3, boolean empty) {
    queued.clear();
    try (ServerConnections real = new ServerConnections(realPort, resp3);
        ServerConnections ours = new ServerConnections(ourPort, resp3)) {
      if (empty) {
        real.admin.call("FLUSHALL");
        ours.admin.call("FLUSHALL");
      }
      Optional<Difference> found = replies(steps, real, ours);
      return found.isPresent() ? found : data(steps.size(), real, ours);
    } catch (IOException e) {
      return Optional.of(
          new Difference(steps.size(), new Step(0, List.of("(connection)")), "", "" + e));
    }
  }

  /** Waits first, because a key must not expire between the queries to the two servers. */
  private Optional<Difference> data(int steps, ServerConnections real, ServerConnections ours)
      throws IOException {
    for (int polls = 0; expiresSoon(real) || expiresSoon(ours); polls++) {
      if (polls == MAX_EXPIRY_POLLS) {
        throw new IOException("a key is about to expire, but does not");
      }
      rest();
    }
    return new DataCheck(judge, steps, real.admin, ours.admin).run();
  }

  private static boolean expiresSoon(ServerConnections server) throws IOException {
    return server.admin.call("EVAL_RO", EXPIRES_SOON, "0").equals(":1\r\n");
  }

  private Optional<Difference> replies(
      List<Step> steps, ServerConnections real, ServerConnections ours) throws IOException {
    int at = 0;
    while (at < steps.size()) {
      Step step = steps.get(at);
      Optional<Difference> found;
      if (step.isRest()) {
        rest();
        found = Optional.empty();
        at++;
      } else if (step.client() == 0) {
        int to = at;
        while (to < steps.size() && to - at < PIPELINE_DEPTH && isPlain(steps.get(to))) {
          to++;
        }
        found = burst(steps.subList(at, to), at, real, ours);
        at = to;
      } else {
        found = wait(step, at, real, ours);
        at++;
      }
      if (found.isPresent()) {
        return found;
      }
    }
    return endWait(steps.size(), new Step(1, List.of("(wait)")), real, ours);
  }

  /** Pauses so that short-lived keys expire. */
  static void rest() {
    LockSupport.parkNanos(REST_NANOS);
  }

  private static boolean isPlain(Step step) {
    return step.client() == 0 && !step.isRest();
  }

  private Optional<Difference> burst(
      List<Step> steps, int from, ServerConnections real, ServerConnections ours)
      throws IOException {
    real.send(steps);
    ours.send(steps);
    List<byte[]> expected = real.receive(steps.size());
    List<byte[]> replies = ours.receive(steps.size());
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      Optional<Difference> found = compare(from + i, step, expected.get(i), replies.get(i));
      if (found.isPresent()) {
        return found;
      }
      if (Arrays.equals(expected.get(i), QUEUED)) {
        queued.add(step);
      } else if (step.name().equals("exec") || step.name().equals("discard")) {
        queued.clear();
      }
    }
    return Optional.empty();
  }

  private Optional<Difference> wait(
      Step step, int at, ServerConnections real, ServerConnections ours) throws IOException {
    Optional<Difference> found = endWait(at, step, real, ours);
    if (found.isEmpty() && step.client() == 1) {
      real.sendToWait(step);
      ours.sendToWait(step);
    }
    return found;
  }

  private Optional<Difference> endWait(
      int at, Step step, ServerConnections real, ServerConnections ours) throws IOException {
    if (!real.isPending()) {
      return Optional.empty();
    }
    return compare(at, step, real.endWait(), ours.endWait());
  }

  private Optional<Difference> compare(int at, Step step, byte[] real, byte[] ours) {
    return judge.compare(at, step, real, ours, queued);
  }
}
