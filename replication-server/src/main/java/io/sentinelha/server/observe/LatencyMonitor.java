package io.sentinelha.server.observe;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandRegistry;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.SlowCommandObserver;
import io.sentinelha.resp.server.spec.CommandFlag;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Records latency spikes by event name, for the LATENCY command. */
public final class LatencyMonitor implements SlowCommandObserver {

  private static final int SAMPLES = 160;

  /** A latency in milliseconds, and the Unix time in seconds when it occurred. */
  public record Sample(long seconds, long millis) {}

  /** The recent samples of one event, oldest first, and its all-time maximum. */
  public static final class Series {
    private final Deque<Sample> samples = new ArrayDeque<>();
    private long longest;

    public List<Sample> samples() {
      return List.copyOf(samples);
    }

    public Sample latest() {
      return samples.getLast();
    }

    public long longest() {
      return longest;
    }

    private void add(long seconds, long millis) {
      longest = Math.max(longest, millis);
      Sample last = samples.peekLast();
      // Keep only the highest sample of each second.
      long highest = last != null && last.seconds() == seconds ? samples.removeLast().millis() : 0;
      samples.addLast(new Sample(seconds, Math.max(highest, millis)));
      if (samples.size() > SAMPLES) {
        samples.removeFirst();
      }
    }
  }

  private final CommandServer server;
  private final LongSetting threshold;
  private final Map<String, Series> events = new TreeMap<>();

  LatencyMonitor(CommandServer server, CommandRegistry registry) {
    this.server = server;
    threshold = registry.setting(LongSetting.of("latency-monitor-threshold", 0, 0, Long.MAX_VALUE));
    threshold.onChange(() -> server.dispatcher().thresholdsChanged());
  }

  public boolean isOn() {
    return threshold.value() > 0;
  }

  @Override
  public long thresholdNanos() {
    long millis = threshold.value();
    return millis == 0 || millis > Long.MAX_VALUE / 1_000_000 ? Long.MAX_VALUE : millis * 1_000_000;
  }

  @Override
  public void slow(ServerClient client, Command command, Args args, long nanos) {
    add(command.has(CommandFlag.FAST) ? "fast-command" : "command", nanos);
  }

  /** Records an event if it reaches {@code latency-monitor-threshold}. */
  public void add(String event, long nanos) {
    if (nanos >= thresholdNanos()) {
      events.computeIfAbsent(event, e -> new Series()).add(server.now() / 1000, nanos / 1_000_000);
    }
  }

  public Map<String, Series> events() {
    return new TreeMap<>(events);
  }

  /** Removes the named events, or all if none is named. Returns the number removed. */
  public int reset(Collection<String> names) {
    int before = events.size();
    events.keySet().removeIf(name -> names.isEmpty() || names.contains(name));
    return before - events.size();
  }
}
