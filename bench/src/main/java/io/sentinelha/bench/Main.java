package io.sentinelha.bench;

import io.sentinelha.bench.proxy.LosslessBench;
import io.sentinelha.bench.proxy.ProxyBench;
import io.sentinelha.bench.server.FullSyncBench;
import io.sentinelha.bench.server.MemoryBench;
import io.sentinelha.bench.server.PromotedBench;
import io.sentinelha.bench.server.RecoveryBench;
import io.sentinelha.bench.server.ReplicationBench;
import io.sentinelha.bench.server.SaveBench;
import io.sentinelha.bench.server.ServerBench;
import io.sentinelha.bench.server.UsersBench;
import io.sentinelha.bench.supervisor.CommandsBench;
import io.sentinelha.bench.supervisor.FailoverBench;
import io.sentinelha.bench.supervisor.FleetBench;
import io.sentinelha.bench.supervisor.FootprintBench;
import io.sentinelha.bench.supervisor.MassFailoverBench;
import io.sentinelha.bench.supervisor.RestartsBench;
import io.sentinelha.bench.supervisor.RestoreBench;
import io.sentinelha.bench.supervisor.ScaleBench;
import io.sentinelha.bench.supervisor.SwitchoverBench;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.bench.tls.SubscribersBench;
import io.sentinelha.bench.tls.TlsBench;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Entry point of the benchmarks. */
@Command(
    name = "bench",
    scope = CommandLine.ScopeType.INHERIT,
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    description = "Benchmarks that compare Sentinel HA with redis-sentinel and redis-server.",
    subcommands = {
      FailoverBench.class,
      SwitchoverBench.class,
      RestartsBench.class,
      RestoreBench.class,
      ScaleBench.class,
      MassFailoverBench.class,
      FleetBench.class,
      FootprintBench.class,
      CommandsBench.class,
      ServerBench.class,
      PromotedBench.class,
      MemoryBench.class,
      UsersBench.class,
      SaveBench.class,
      ReplicationBench.class,
      FullSyncBench.class,
      RecoveryBench.class,
      ProxyBench.class,
      LosslessBench.class,
      TlsBench.class,
      SubscribersBench.class,
      CommandLine.HelpCommand.class
    })
final class Main {

  private Main() {}

  public static void main(String[] args) {
    int status =
        new CommandLine(new Main()).setCaseInsensitiveEnumValuesAllowed(true).execute(args);
    RunDirectories.end(status == 0);
    System.exit(status);
  }
}
