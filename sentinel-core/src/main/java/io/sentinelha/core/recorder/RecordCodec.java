package io.sentinelha.core.recorder;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;

/** Encodes a Java record as its components in order, after redaction. */
final class RecordCodec {

  private final Class<?> type;
  private final List<TypeCodec> shapes;
  private final Method[] accessors;
  private final Constructor<?> constructor;

  RecordCodec(Class<?> type, List<TypeCodec> shapes) {
    this.type = type;
    this.shapes = shapes;
    RecordComponent[] components = type.getRecordComponents();
    this.accessors =
        Arrays.stream(components).map(RecordComponent::getAccessor).toArray(Method[]::new);
    Class<?>[] types =
        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    try {
      this.constructor = type.getDeclaredConstructor(types);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException("every record has a canonical constructor", e);
    }
    // Some of the engine's records are not public.
    constructor.setAccessible(true);
    Arrays.stream(accessors).forEach(accessor -> accessor.setAccessible(true));
  }

  void write(RecordOutput out, Object value) {
    Object allowed = out.redaction().apply(value);
    for (int i = 0; i < accessors.length; i++) {
      try {
        shapes.get(i).write(out, Redaction.omits(accessors[i]) ? "" : accessors[i].invoke(allowed));
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("cannot read " + accessors[i], e);
      }
    }
  }

  Object read(RecordInput in) {
    Object[] values = new Object[accessors.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = shapes.get(i).read(in);
    }
    try {
      return constructor.newInstance(values);
    } catch (InvocationTargetException e) {
      throw new CorruptRecordingException(
          "invalid " + type.getSimpleName() + ": " + e.getCause(), e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot make a " + type, e);
    }
  }
}
