package io.sentinelha.core.config.cluster;

/** Collects what is wrong with the cluster directives. The value is shown unless it is empty. */
interface ClusterProblems {

  void warn(ClusterKey<?> key, String rule, Object value);

  void error(ClusterKey<?> key, String rule, Object value);
}
