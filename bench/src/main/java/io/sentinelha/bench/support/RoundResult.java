package io.sentinelha.bench.support;

import java.util.Map;

/** The result of one benchmark round. */
public interface RoundResult {

  /** Returns the values by name, in output order. */
  Map<String, Object> figures();
}
