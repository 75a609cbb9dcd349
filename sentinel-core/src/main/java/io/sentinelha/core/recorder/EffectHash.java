package io.sentinelha.core.recorder;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.machine.SupervisorEngine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Hashes effects and engine states, so that a replay can be compared with the recording. The hash
 * is independent of map order and object identity, and sees passwords only in redacted form.
 */
final class EffectHash {

  /** A canonical encoding. A master's state, which every save repeats, is hashed only once. */
  private static final class Canonical extends RecordOutput {

    private record Hashed(DurableState.Primary master, int hash) {}

    private final Map<String, Hashed> hashes;

    Canonical(Redaction redaction, Map<String, Hashed> hashes) {
      super(redaction);
      this.hashes = hashes;
    }

    @Override
    void text(String text) {
      literal(text);
    }

    @Override
    boolean isSorting() {
      return true;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // Comparing for equality would cost as much as hashing.
    void shared(Object value, Runnable write) {
      DurableState.Primary master = (DurableState.Primary) value;
      Hashed known = hashes.get(master.name());
      if (known == null || known.master != master) {
        int from = size();
        write.run();
        known = new Hashed(master, cut(from));
        hashes.put(master.name(), known);
      }
      fixed(known.hash);
    }
  }

  private final TypeCodec effect;
  private final TypeCodecs shapes;
  private final Canonical out;

  EffectHash(TypeCodecs shapes, Redaction redaction) {
    this.shapes = shapes;
    this.effect = shapes.of(Effect.class);
    this.out = new Canonical(redaction, new HashMap<>());
  }

  int of(List<Effect> effects) {
    out.clear();
    effects.forEach(e -> effect.write(out, e));
    return out.checksum();
  }

  int of(SupervisorEngine engine) {
    out.clear();
    shapes.of(SupervisorEngine.class).write(out, engine);
    out.clearTables();
    return out.checksum();
  }
}
