package io.sentinelha.core.recorder;

import io.sentinelha.core.engine.StateCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;

/** Reads the engine state that {@link CheckpointWriter} wrote into a checkpoint. */
final class CheckpointReader implements StateCodec {

  private final TypeCodecs shapes;
  private final RecordInput in;

  CheckpointReader(TypeCodecs shapes, RecordInput in) {
    this.shapes = shapes;
    this.in = in;
  }

  @Override
  public boolean isLoading() {
    return true;
  }

  @Override
  public long number(long value) {
    return in.number();
  }

  @Override
  public boolean flag(boolean value) {
    return in.index(2) == 1;
  }

  @Override
  public <T> T value(Class<T> type, T value) {
    return type.cast(shapes.of(type).read(in));
  }

  @Override
  public <T> Optional<T> optional(Class<T> type, Optional<T> value) {
    return ((Optional<?>) shapes.of(type).optional().read(in)).map(type::cast);
  }

  @Override
  public <T> List<T> list(Class<T> type, List<T> value) {
    List<?> list = (List<?>) shapes.of(type).list().read(in);
    return new ArrayList<>(list.stream().map(type::cast).toList());
  }

  @Override
  public <T> void references(Class<T> type, ToLongFunction<T> name, LongFunction<T> find) {
    in.references().put(type, name, find);
  }
}
