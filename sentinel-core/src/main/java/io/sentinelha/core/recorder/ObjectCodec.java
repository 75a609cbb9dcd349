package io.sentinelha.core.recorder;

import io.sentinelha.core.engine.Event;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Encodes the engine's mutable objects for a checkpoint: the class, then every field that is not
 * transient. An object that occurs again is written as its number, so the graph may have cycles.
 * Only the build that wrote a checkpoint reads it, so the engine's fields can change freely.
 */
final class ObjectCodec {
  private static final String ENGINE = Event.class.getPackageName() + ".";

  /** Shared, because the JDK may generate a class for each. */
  private static final Map<String, Constructor<?>> ALLOCATORS = new ConcurrentHashMap<>();

  private final TypeCodecs codecs;
  private final Map<Class<?>, Map<Field, TypeCodec>> layouts = new HashMap<>();

  ObjectCodec(TypeCodecs codecs) {
    this.codecs = codecs;
  }

  static boolean supports(Class<?> type) {
    return type.getName().startsWith(ENGINE);
  }

  void write(RecordOutput out, Object object) {
    if (!out.beginObject(object)) {
      return;
    }
    out.text(object.getClass().getName().substring(ENGINE.length()));
    try {
      for (Map.Entry<Field, TypeCodec> field : layout(object.getClass()).entrySet()) {
        field.getValue().write(out, field.getKey().get(object));
      }
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("cannot read a field of " + object.getClass(), e);
    }
  }

  Object read(RecordInput in) {
    return in.knownObject().orElseGet(() -> readNew(in));
  }

  private Object readNew(RecordInput in) {
    String name = in.text();
    try {
      Object object = allocator(name).newInstance();
      in.beginObject(object);
      for (Map.Entry<Field, TypeCodec> field : layout(object.getClass()).entrySet()) {
        field.getKey().set(object, field.getValue().read(in));
      }
      return object;
    } catch (ReflectiveOperationException | IllegalArgumentException e) {
      throw new CorruptRecordingException(
          "cannot restore an object of class " + name + ": " + e, e);
    }
  }

  /** The fields by name, because reflection promises no order. */
  private Map<Field, TypeCodec> layout(Class<?> type) {
    return layouts.computeIfAbsent(
        type,
        any -> {
          Map<Field, TypeCodec> layout = new LinkedHashMap<>();
          Stream.<Class<?>>iterate(type, ObjectCodec::supports, Class::getSuperclass)
              .flatMap(declaring -> Stream.of(declaring.getDeclaredFields()))
              .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
              .sorted(Comparator.comparing(Field::getName))
              .forEach(field -> {
                field.setAccessible(true);
                layout.put(field, codecs.of(field.getGenericType()));
              });
          return layout;
        });
  }

  /**
   * A constructor that runs none of the class's code, from the JDK's API for serialization
   * libraries. It is called by name because javac warns of every direct use.
   */
  private static Constructor<?> allocator(String name) throws ReflectiveOperationException {
    Constructor<?> allocator = ALLOCATORS.get(name);
    if (allocator == null) {
      Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
      allocator =
          (Constructor<?>)
              factory
                  .getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                  .invoke(
                      factory.getMethod("getReflectionFactory").invoke(null),
                      Class.forName(ENGINE + name),
                      Object.class.getConstructor());
      ALLOCATORS.put(name, allocator);
    }
    return allocator;
  }
}
