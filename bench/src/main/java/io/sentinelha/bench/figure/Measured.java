package io.sentinelha.bench.figure;

import java.util.Map;

/** What one round found. */
public interface Measured {

  /** Its figures by their names, in the order in which they are printed. */
  Map<String, Object> figures();
}
