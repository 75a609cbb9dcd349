package io.sentinelha.server.observe;

import io.sentinelha.resp.config.BoolSetting;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.Registry;

/** Holds the server's diagnostic facilities: MONITOR, slow log, latency monitor and rates. */
public final class Observation {

  private final CommandServer server;
  private final DataStats stats;
  private final Monitors monitors;
  private final SlowLog slowLog;
  private final LatencyMonitor latency;
  private final Rates rates = new Rates();
  private final BoolSetting latencyTracking = new BoolSetting("latency-tracking", true);
  private Machine machine = Machine.UNKNOWN;

  public Observation(CommandServer server, DataStats stats, Registry registry) {
    this.server = server;
    this.stats = stats;
    registry
        .setting(latencyTracking)
        .onChange(() -> server.dispatcher().tracksLatency(latencyTracking.value()));
    server.dispatcher().tracksLatency(latencyTracking.value());
    monitors = new Monitors(server);
    slowLog = new SlowLog(server, registry);
    latency = new LatencyMonitor(server, registry);
    server.dispatcher().add(slowLog);
    server.dispatcher().add(latency);
  }

  public Monitors monitors() {
    return monitors;
  }

  public SlowLog slowLog() {
    return slowLog;
  }

  public LatencyMonitor latency() {
    return latency;
  }

  public Rates rates() {
    return rates;
  }

  public Machine machine() {
    return machine;
  }

  public void machine(Machine other) {
    machine = other;
  }

  public void cron() {
    rates.sample(server.now(), stats);
  }
}
