package io.sentinelha.core.recorder;

import io.sentinelha.core.engine.machine.SupervisorEngine;
import java.util.random.RandomGenerator;

/** Copies of engines, made by saving and loading. */
public final class EngineCopies {

  private static final ThreadLocal<TypeCodecs> CODECS = ThreadLocal.withInitial(TypeCodecs::new);

  private EngineCopies() {}

  public static SupervisorEngine of(SupervisorEngine engine, RandomGenerator random) {
    TypeCodecs shapes = CODECS.get();
    RecordOutput out = new RecordOutput(Redaction.done());
    shapes.of(SupervisorEngine.class).write(out, engine);
    RecordInput in = new RecordInput();
    in.open(out.copy(), 0, out.size());
    SupervisorEngine copy = (SupervisorEngine) shapes.of(SupervisorEngine.class).read(in);
    copy.restoredWith(random);
    if (in.remaining() > 0) {
      throw new AssertionError(in.remaining() + " bytes are left over");
    }
    return copy;
  }
}
