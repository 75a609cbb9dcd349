package io.sentinelha.server;

import io.sentinelha.resp.config.BoolSetting;
import io.sentinelha.resp.server.loop.MemoryShares;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.engine.DataEngine;
import java.util.function.BooleanSupplier;

/**
 * Whether the server should warm up now. It is updated on the event loop, and read on any thread.
 */
final class WarmUpCondition implements CommandFamily, BooleanSupplier {

  /** The scratch server's garbage and the compilers must not take memory that the data may need. */
  static final long SPARE_BYTES = 200 << 20;

  private final BoolSetting isEnabled = new BoolSetting("replica-warm-up", true);
  private final MemoryShares shares;
  private volatile boolean holds;

  WarmUpCondition(MemoryShares shares) {
    this.shares = shares;
  }

  @Override
  public void register(DataCommandRegistry registry) {
    DataEngine engine = registry.engine();
    registry.setting(isEnabled);
    registry.cron(() -> update(engine));
  }

  private void update(DataEngine engine) {
    holds =
        isEnabled.value()
            && engine.isReplica()
            && engine.usedMemory() + SPARE_BYTES <= shares.dataset();
  }

  @Override
  public boolean getAsBoolean() {
    return holds;
  }
}
