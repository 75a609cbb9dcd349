package io.sentinelha.core.config;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.DurableState.Primary;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.quorum.Epoch;
import java.util.List;

/** Saves in a loop and prints each epoch once it is durable, until a test kills it. */
final class EndlessSaver {

  private EndlessSaver() {}

  public static void main(String[] arguments) throws ConfigException {
    ConfigFile file = ConfigFile.open(ConfigSource.of(arguments[0]), () -> ConfigDirectory.ID);
    DurableState state = file.config().state();
    while (true) {
      Epoch next = state.currentEpoch().next();
      List<Primary> masters = state.primaries().stream().map(p -> turned(p, next)).toList();
      state = new DurableState(state.myId(), next, state.identity(), masters);
      if (!file.save(state).isSaved()) {
        System.exit(1);
      }
      System.out.println(next);
    }
  }

  private static Primary turned(Primary master, Epoch epoch) {
    Endpoint moved = new Endpoint(master.address().host(), (int) (epoch.value() % 65536));
    return new Primary(
        master.name(), moved, epoch, epoch, master.settings(), master.replicas(), master.peers());
  }
}
