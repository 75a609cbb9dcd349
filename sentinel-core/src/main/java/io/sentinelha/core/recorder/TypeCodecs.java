package io.sentinelha.core.recorder;

import io.sentinelha.core.engine.DurableState;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Derives the codec of each recordable type by reflection: a record is its components in order, and
 * a sealed interface is an index followed by that record. A new engine event therefore needs no
 * code here, and decoding instantiates only classes that the engine's types name. Not thread-safe.
 */
final class TypeCodecs {

  private static final TypeCodec LONG =
      new TypeCodec("number", (out, v) -> out.number((Long) v), RecordInput::number);
  private static final TypeCodec INT = LONG.convert(v -> (long) (Integer) v, v -> toInt((Long) v));
  private static final TypeCodec FLAG =
      new TypeCodec("flag", (out, v) -> out.octet((Boolean) v ? 1 : 0), in -> in.index(2) == 1);

  private static final Map<Type, TypeCodec> PLAIN =
      Map.of(
          long.class, LONG,
          Long.class, LONG,
          int.class, INT,
          Integer.class, INT,
          boolean.class, FLAG,
          Boolean.class, FLAG,
          String.class, new TypeCodec("text", (out, v) -> out.text((String) v), RecordInput::text),
          OptionalLong.class, LONG.optional().convert(TypeCodecs::boxLong, TypeCodecs::unboxLong),
          OptionalInt.class, INT.optional().convert(TypeCodecs::boxInt, TypeCodecs::unboxInt));

  private final Map<Type, TypeCodec> all = new HashMap<>(PLAIN);
  private final ObjectCodec objects = new ObjectCodec(this);

  /**
   * The lines of a {@link RecordingSchema} for every type so far; each is before the types that it
   * uses.
   */
  private final StringBuilder definitions = new StringBuilder();

  /** The {@link RecordingSchema}, as text, of inputs of a sealed type. */
  static String schema(Class<?> inputs) {
    TypeCodecs shapes = new TypeCodecs();
    shapes.of(inputs);
    return shapes.definitions.toString();
  }

  /**
   * @throws IllegalArgumentException if values of that type cannot be written
   */
  TypeCodec of(Type type) {
    TypeCodec shape = all.get(type);
    if (shape == null) {
      shape = make(type);
      all.put(type, shape);
    }
    return shape;
  }

  private TypeCodec make(Type type) {
    if (type instanceof ParameterizedType generic) {
      List<TypeCodec> arguments =
          Arrays.stream(generic.getActualTypeArguments()).map(this::of).toList();
      if (generic.getRawType() == Optional.class) {
        return arguments.get(0).optional();
      } else if (generic.getRawType() == List.class) {
        return arguments.get(0).list();
      } else if (generic.getRawType() == Map.class) {
        return arguments.get(0).mapTo(arguments.get(1));
      } else if (generic.getRawType() == Set.class) {
        return arguments
            .get(0)
            .list()
            .convert(set -> List.copyOf((Set<?>) set), list -> new LinkedHashSet<>((List<?>) list));
      }
    }
    if (!(type instanceof Class<?> plain)) {
      throw new IllegalArgumentException("values of type " + type + " cannot be recorded");
    } else if (plain == DurableState.Primary.class) {
      return record(plain).shared(); // Every saved state contains all of them.
    } else if (plain.isRecord()) {
      return record(plain);
    } else if (plain.isEnum()) {
      return enumeration(plain);
    } else if (plain.isSealed()) {
      return union(plain);
    }
    if (ObjectCodec.supports(plain)) {
      return new TypeCodec("object", objects::write, objects::read);
    }
    throw new IllegalArgumentException("values of type " + type + " cannot be recorded");
  }

  private TypeCodec record(Class<?> type) {
    List<TypeCodec> components = new ArrayList<>();
    List<String> fields = new ArrayList<>();
    for (RecordComponent component : type.getRecordComponents()) {
      TypeCodec shape = of(component.getGenericType());
      components.add(shape);
      fields.add(component.getName() + ":" + shape.notation());
    }
    RecordCodec codec = new RecordCodec(type, components);
    return new TypeCodec(define(type, "record", fields), codec::write, codec::read);
  }

  private TypeCodec enumeration(Class<?> type) {
    List<Enum<?>> constants = List.of((Enum<?>[]) type.getEnumConstants());
    return new TypeCodec(
        define(type, "enum", constants.stream().map(Enum::name).toList()),
        (out, value) -> out.count(constants.indexOf(value)),
        in -> constants.get(in.index(constants.size())));
  }

  private TypeCodec union(Class<?> type) {
    List<Class<?>> leaves = new ArrayList<>();
    addLeaves(type, leaves);
    List<TypeCodec> members = leaves.stream().map(this::of).toList();
    return new TypeCodec(
        define(type, "union", members.stream().map(TypeCodec::notation).toList()),
        (out, value) -> {
          int index = leaves.indexOf(value.getClass());
          out.count(index);
          members.get(index).write(out, value);
        },
        in -> members.get(in.index(members.size())).read(in));
  }

  private static void addLeaves(Class<?> type, List<Class<?>> leaves) {
    for (Class<?> permitted : type.getPermittedSubclasses()) {
      if (permitted.isSealed()) {
        addLeaves(permitted, leaves);
      } else {
        leaves.add(permitted);
      }
    }
  }

  /** Adds a type to the schema, and returns its name there. */
  private String define(Class<?> type, String kind, List<String> members) {
    String name = type.getName().replace("io.sentinelha.core.engine.", "").replace('$', '.');
    definitions.insert(0, (name + " " + kind + " " + String.join(" ", members)).strip() + "\n");
    return name;
  }

  private static int toInt(long value) {
    if (value != (int) value) {
      throw new CorruptRecordingException("number " + value + " is too large");
    }
    return (int) value;
  }

  private static Optional<Long> boxLong(Object value) {
    return ((OptionalLong) value).stream().boxed().findAny();
  }

  private static OptionalLong unboxLong(Object value) {
    return ((Optional<?>) value).stream().mapToLong(Long.class::cast).findAny();
  }

  private static Optional<Integer> boxInt(Object value) {
    return ((OptionalInt) value).stream().boxed().findAny();
  }

  private static OptionalInt unboxInt(Object value) {
    return ((Optional<?>) value).stream().mapToInt(Integer.class::cast).findAny();
  }
}
