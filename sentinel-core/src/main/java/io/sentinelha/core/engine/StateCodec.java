package io.sentinelha.core.engine;

import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;

/**
 * Saves or loads an engine's state for a checkpoint. The same calls do both: when saving, a method
 * writes its argument and returns it; when loading, it ignores the argument and returns the stored
 * value. So each class lists its fields only once:
 *
 * <pre>
 * downSince = archive.number(downSince);
 * </pre>
 *
 * <p>Supported values are strings, and the records and enums of the engine and of {@code quorum}.
 */
public interface StateCodec {

  boolean isLoading();

  long number(long value);

  boolean flag(boolean value);

  /** {@code type} is the field's static type, which determines the encoding. */
  <T> T value(Class<T> type, T value);

  <T> Optional<T> optional(Class<T> type, Optional<T> value);

  <T> List<T> list(Class<T> type, List<T> value);

  /** From now on, stores values of this type by {@code name} and restores them by {@code find}. */
  <T> void references(Class<T> type, ToLongFunction<T> name, LongFunction<T> find);

  /** Saves or loads a mutable list in place. */
  default <T> void listInPlace(Class<T> type, List<T> values) {
    List<T> all = list(type, List.copyOf(values));
    if (isLoading()) {
      values.clear();
      values.addAll(all);
    }
  }

  default int integer(int value) {
    return Math.toIntExact(number(value));
  }
}
