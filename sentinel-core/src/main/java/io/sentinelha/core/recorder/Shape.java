package io.sentinelha.core.recorder;

import java.util.Map;

/** How values of one type are written and read. */
interface Shape {

  void write(Output out, Object value);

  Object read(Input in);

  /**
   * Returns this type in the notation of {@link Schema}.
   *
   * @param definitions receives, by name, the definition of every record, enum and union in it
   */
  String describe(Map<String, String> definitions);
}
