package io.sentinelha.core.membership;

import io.sentinelha.core.config.cluster.RuntimeClusterSettings;
import java.util.Map;
import java.util.Optional;

/** The cluster directives that SENTINEL CONFIG can read and change at run time. */
public final class LiveClusterOptions {

  private LiveClusterOptions() {}

  /** Whether this is a cluster directive, changeable or not. */
  public static boolean isAboutCluster(String name) {
    return RuntimeClusterSettings.isAboutCluster(name);
  }

  /** The current values, by directive. */
  public static Map<String, String> of(Membership membership) {
    return RuntimeClusterSettings.texts(membership.settings());
  }

  /** Why the directive cannot take this value at run time; empty if it can. */
  public static Optional<String> validate(String name, String value) {
    return RuntimeClusterSettings.validate(name, value);
  }

  /** Applies values that have passed {@link #validate}. */
  public static void change(Membership membership, Map<String, String> values) {
    membership.change(now -> RuntimeClusterSettings.change(now, values));
  }
}
