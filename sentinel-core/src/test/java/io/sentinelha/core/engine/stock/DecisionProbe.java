package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.machine.SupervisorEngine;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.MasterRegistry;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.ServerFence;
import io.sentinelha.quorum.stock.Facts;
import java.lang.reflect.Field;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the facts on which one supervisor decides as a leader, without a hook in the engine. */
public final class DecisionProbe {

  private static final Field CONTEXT = field("ctx");
  private static final Field REGISTRY = field("registry");

  private final String group;

  /** When the stage began in which the last step has left the supervisor, if it fences in it. */
  private long fencingSince = EngineTime.NEVER;

  public DecisionProbe(String group) {
    this.group = group;
  }

  /** Call it after every step. Empty if the step has decided nothing. */
  public Optional<Facts> afterStep(SupervisorEngine engine) {
    return ((MasterRegistry) read(REGISTRY, engine))
        .master(group)
        .flatMap(master -> facts((EngineContext) read(CONTEXT, engine), master));
  }

  private Optional<Facts> facts(EngineContext ctx, MonitoredMaster master) {
    long since = fencingSince;
    boolean isFencing = master.failover() instanceof Failover.FencingServers;
    fencingSince = isFencing ? master.failover().since() : EngineTime.NEVER;
    if (since == EngineTime.NEVER) {
      return Optional.empty();
    }
    Fences fences = new Fences(ctx, master);
    Set<DataNode> fenced = new LinkedHashSet<>(fences.confirmed());
    if (!isFencing) {
      // The command that carries out the decision has ended the fence of its server.
      fences.answering().stream()
          .filter(
              node -> node.fence.step() == ServerFence.Step.LOST && node.link.isOpenSince(since))
          .filter(node -> node.isFenced() && node.infoNotBefore() >= since)
          .forEach(fenced::add);
    }
    return Optional.of(new GroupFacts(ctx, master).of(List.copyOf(fenced), List.of()));
  }

  private static Field field(String name) {
    try {
      Field field = SupervisorEngine.class.getDeclaredField(name);
      field.setAccessible(true);
      return field;
    } catch (NoSuchFieldException e) {
      throw new LinkageError("SupervisorEngine has no field " + name, e);
    }
  }

  private static Object read(Field field, SupervisorEngine engine) {
    try {
      return field.get(engine);
    } catch (IllegalAccessException e) {
      throw new LinkageError("cannot read SupervisorEngine." + field.getName(), e);
    }
  }
}
