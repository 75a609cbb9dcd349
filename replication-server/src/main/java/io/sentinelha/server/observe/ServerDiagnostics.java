package io.sentinelha.server.observe;

import io.sentinelha.resp.config.BoolSetting;
import io.sentinelha.resp.server.CommandRegistry;
import io.sentinelha.resp.server.CommandServer;
import java.util.function.Supplier;

/** Holds the server's diagnostic facilities: MONITOR, slow log, latency monitor and rates. */
public final class ServerDiagnostics {

  private final CommandServer server;
  private final DataStats stats;
  private final MonitorClients monitors;
  private final SlowLog slowLog;
  private final LatencyMonitor latency;
  private final InstantaneousRates rates = new InstantaneousRates();
  private final BoolSetting latencyTracking = new BoolSetting("latency-tracking", true);
  private Supplier<HostUsage> hostUsage = () -> HostUsage.UNKNOWN;

  public ServerDiagnostics(CommandServer server, DataStats stats, CommandRegistry registry) {
    this.server = server;
    this.stats = stats;
    registry
        .setting(latencyTracking)
        .onChange(() -> server.dispatcher().tracksLatency(latencyTracking.value()));
    server.dispatcher().tracksLatency(latencyTracking.value());
    monitors = new MonitorClients(server);
    slowLog = new SlowLog(server, registry);
    latency = new LatencyMonitor(server, registry);
    server.dispatcher().add(slowLog);
    server.dispatcher().add(latency);
  }

  public MonitorClients monitors() {
    return monitors;
  }

  public SlowLog slowLog() {
    return slowLog;
  }

  public LatencyMonitor latency() {
    return latency;
  }

  public InstantaneousRates rates() {
    return rates;
  }

  public HostUsage hostUsage() {
    return hostUsage.get();
  }

  public void hostUsage(Supplier<HostUsage> other) {
    hostUsage = other;
  }

  public void cron() {
    rates.sample(server.now(), stats);
  }
}
