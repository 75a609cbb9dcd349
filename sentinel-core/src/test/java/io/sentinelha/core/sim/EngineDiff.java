package io.sentinelha.core.sim;

import io.sentinelha.core.engine.machine.SupervisorEngine;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Compares the state of two engines by reflection. */
final class EngineDiff {

  /** Fields that are derived from others or do not affect decisions. */
  private static final Set<String> IGNORED_FIELDS = Set.of("MonitoredMaster.view", "NodeInfo.text");

  private final List<String> differences = new ArrayList<>();
  private final IdentityHashMap<Object, Object> seen = new IdentityHashMap<>();

  private EngineDiff() {}

  /** The paths of all fields that differ. */
  static List<String> differences(SupervisorEngine one, SupervisorEngine other) {
    EngineDiff twins = new EngineDiff();
    twins.compare("Engine", one, other);
    return twins.differences;
  }

  private void compare(String path, @Nullable Object one, @Nullable Object other) {
    if (one == null || other == null || one.getClass() != other.getClass()) {
      boolean alike = isSameContainer(one, other) || Objects.equals(one, other);
      if (!alike) {
        differences.add(path + ": " + one + " and " + other);
        return;
      }
    }
    if (one == null || other == null || one instanceof RandomGenerator) {
      return;
    }
    if (one instanceof Optional<?> a && other instanceof Optional<?> b) {
      compare(path, a.orElse(null), b.orElse(null));
    } else if (one instanceof Map<?, ?> a && other instanceof Map<?, ?> b) {
      compareMaps(path, a, b);
    } else if (one instanceof Collection<?> a && other instanceof Collection<?> b) {
      compareAll(path, a, b);
    } else if (one.getClass().isEnum() || !isProjectClass(one.getClass())) {
      if (!one.equals(other)) {
        differences.add(path + ": " + one + " and " + other);
      }
    } else if (seen.put(one, other) == null) {
      for (Field field : fields(one.getClass())) {
        compare(path + "." + field.getName(), get(field, one), get(field, other));
      }
    }
  }

  private static boolean isSameContainer(@Nullable Object one, @Nullable Object other) {
    return (one instanceof Map && other instanceof Map)
        || (one instanceof Collection && other instanceof Collection);
  }

  private void compareMaps(String path, Map<?, ?> one, Map<?, ?> other) {
    if (one instanceof LinkedHashMap) {
      compareAll(path + " keys", one.keySet(), other.keySet());
    }
    if (!one.keySet().equals(other.keySet())) {
      differences.add(path + ": " + one.keySet() + " and " + other.keySet());
      return;
    }
    one.forEach((key, value) -> compare(path + "[" + key + "]", value, other.get(key)));
  }

  private void compareAll(String path, Collection<?> one, Collection<?> other) {
    if (one.size() != other.size()) {
      differences.add(path + ": " + one.size() + " and " + other.size() + " elements");
      return;
    }
    Iterator<?> others = other.iterator();
    int index = 0;
    for (Object element : one) {
      compare(path + "[" + index++ + "]", element, others.next());
    }
  }

  private static boolean isProjectClass(Class<?> type) {
    return type.getName().startsWith("io.sentinelha.");
  }

  private static List<Field> fields(Class<?> type) {
    List<Field> all = new ArrayList<>();
    for (Class<?> c = type; c != null && isProjectClass(c); c = c.getSuperclass()) {
      Arrays.stream(c.getDeclaredFields())
          .filter(f -> !Modifier.isStatic(f.getModifiers()) && !f.isSynthetic())
          .filter(f -> !IGNORED_FIELDS.contains(name(f)))
          .forEach(all::add);
    }
    all.forEach(field -> field.setAccessible(true));
    return all;
  }

  private static String name(Field field) {
    return field.getDeclaringClass().getSimpleName() + "." + field.getName();
  }

  private static @Nullable Object get(Field field, Object of) {
    try {
      return field.get(of);
    } catch (IllegalAccessException e) {
      throw new AssertionError(e);
    }
  }
}
