package io.sentinelha.bench.figure;

import java.util.Map;

/** The result of one benchmark round. */
public interface Measured {

  /** Returns the values by name, in output order. */
  Map<String, Object> figures();
}
