package io.sentinelha.core.recorder;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One of several records: its number among them, and the record. */
final class SealedShape implements Shape {

  private final Class<?> type;
  private final List<Shape> shapes;
  private final Map<Class<?>, Integer> numbers = new HashMap<>();

  SealedShape(Class<?> type, List<Class<?>> leaves, List<Shape> shapes) {
    this.type = type;
    this.shapes = shapes;
    leaves.forEach(leaf -> numbers.put(leaf, numbers.size()));
  }

  @Override
  public void write(Output out, Object value) {
    Integer number = numbers.get(value.getClass());
    if (number == null) {
      throw new AssertionError("not one of " + numbers.keySet() + ": " + value.getClass());
    }
    out.count(number);
    shapes.get(number).write(out, value);
  }

  @Override
  public Object read(Input in) {
    return shapes.get(in.index(shapes.size())).read(in);
  }

  @Override
  public String describe(Map<String, String> definitions) {
    return Schema.define(
        definitions, type, "union", shapes.stream().map(s -> s.describe(definitions)).toList());
  }
}
