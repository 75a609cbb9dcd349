package io.sentinelha.core.recorder;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Writes and reads the values of one type in a recording.
 *
 * @param notation the type as a {@link Schema} refers to it
 */
record Shape(String notation, BiConsumer<Output, Object> writer, Function<Input, Object> reader) {

  void write(Output out, Object value) {
    writer.accept(out, value);
  }

  Object read(Input in) {
    return reader.apply(in);
  }

  /** The same encoding for another Java type. */
  Shape convert(Function<Object, Object> toThis, Function<Object, Object> fromThis) {
    return new Shape(
        notation, (out, value) -> write(out, toThis.apply(value)), reader.andThen(fromThis));
  }

  Shape optional() {
    return new Shape(
        "optional/" + notation,
        (out, value) -> {
          Optional<?> optional = (Optional<?>) value;
          out.octet(optional.isPresent() ? 1 : 0);
          optional.ifPresent(present -> write(out, present));
        },
        in -> in.index(2) == 1 ? Optional.of(read(in)) : Optional.empty());
  }

  Shape list() {
    return new Shape(
        "list/" + notation,
        (out, value) -> {
          List<?> list = (List<?>) value;
          out.count(list.size());
          list.forEach(element -> write(out, element));
        },
        in -> {
          List<Object> list = new ArrayList<>();
          for (int left = in.length(); left > 0; left--) {
            list.add(read(in));
          }
          return list;
        });
  }

  /** A map with keys of this shape; in its own order, or sorted if the output is hashed. */
  Shape mapTo(Shape values) {
    return new Shape(
        "map/" + notation + "/" + values.notation,
        (out, map) -> {
          List<Map.Entry<?, ?>> entries = new ArrayList<>(((Map<?, ?>) map).entrySet());
          if (out.isSorting()) {
            entries.sort(Comparator.comparing(e -> e.getKey().toString()));
          }
          out.count(entries.size());
          for (Map.Entry<?, ?> entry : entries) {
            write(out, entry.getKey());
            values.write(out, entry.getValue());
          }
        },
        in -> {
          Map<Object, Object> map = new LinkedHashMap<>();
          for (int left = in.length(); left > 0; left--) {
            map.put(read(in), values.read(in));
          }
          return map;
        });
  }

  /** Written once, then referred to by number. */
  Shape shared() {
    return new Shape(
        "shared/" + notation,
        (out, value) -> out.shared(value, () -> write(out, value)),
        in -> in.shared(() -> read(in)));
  }
}
