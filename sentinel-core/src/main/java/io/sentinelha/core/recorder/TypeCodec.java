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
 * @param notation the type as a {@link RecordingSchema} refers to it
 */
record TypeCodec(
    String notation,
    BiConsumer<RecordOutput, Object> writer,
    Function<RecordInput, Object> reader) {

  void write(RecordOutput out, Object value) {
    writer.accept(out, value);
  }

  Object read(RecordInput in) {
    return reader.apply(in);
  }

  /** The same encoding for another Java type. */
  TypeCodec convert(Function<Object, Object> toThis, Function<Object, Object> fromThis) {
    return new TypeCodec(
        notation, (out, value) -> write(out, toThis.apply(value)), reader.andThen(fromThis));
  }

  TypeCodec optional() {
    return new TypeCodec(
        "optional/" + notation,
        (out, value) -> {
          Optional<?> optional = (Optional<?>) value;
          out.octet(optional.isPresent() ? 1 : 0);
          optional.ifPresent(present -> write(out, present));
        },
        in -> in.index(2) == 1 ? Optional.of(read(in)) : Optional.empty());
  }

  TypeCodec list() {
    return new TypeCodec(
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
  TypeCodec mapTo(TypeCodec values) {
    return new TypeCodec(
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
  TypeCodec shared() {
    return new TypeCodec(
        "shared/" + notation,
        (out, value) -> out.shared(value, () -> write(out, value)),
        in -> in.shared(() -> read(in)));
  }
}
