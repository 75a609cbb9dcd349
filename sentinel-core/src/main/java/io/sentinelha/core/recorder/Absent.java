package io.sentinelha.core.recorder;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * A component that an older form of recordings does not have: nothing, whatever that is there. Of
 * an enumeration it is the first value.
 */
record Absent(Class<?> type) implements Shape {

  private static final Map<Class<?>, Object> NOTHING =
      Map.of(
          boolean.class,
          false,
          int.class,
          0,
          long.class,
          0L,
          String.class,
          "",
          Optional.class,
          Optional.empty(),
          OptionalInt.class,
          OptionalInt.empty(),
          OptionalLong.class,
          OptionalLong.empty(),
          List.class,
          List.of(),
          Map.class,
          Map.of());

  Absent {
    if (!type.isEnum() && !NOTHING.containsKey(type)) {
      throw new IllegalArgumentException("nobody has said what an absent " + type + " is");
    }
  }

  @Override
  public void write(Output out, Object value) {
    // It is not there.
  }

  @Override
  public Object read(Input in) {
    return type.isEnum() ? type.getEnumConstants()[0] : NOTHING.getOrDefault(type, "");
  }

  @Override
  public String text() {
    return "";
  }
}
