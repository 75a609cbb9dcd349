package io.sentinelha.core.whatif;

import io.sentinelha.core.engine.MemoryUse;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.failover.MemoryFit;

/** Applies {@link MemoryFit} to a node of a group, as if that node were promoted now. */
public record NodeMemory(PrimaryView master, NodeView node) {

  public MemoryUse use() {
    return useOf(node);
  }

  /** The bytes above its limit; 0 if there are none. */
  public long excess() {
    MemoryUse own = use();
    return own.limit() == 0 ? 0 : Math.max(0, own.used() - own.limit());
  }

  public boolean isLacking() {
    return MemoryFit.lacksMemory(use(), useOf(master.node()));
  }

  public boolean wouldRefuseWrites() {
    return isLacking() && excess() > 0;
  }

  private static MemoryUse useOf(NodeView node) {
    return node.info().keyStats().memory();
  }
}
