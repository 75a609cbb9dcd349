package io.sentinelha.core.membership;

import io.sentinelha.core.config.cluster.LiveSettings;
import java.util.Map;
import java.util.Optional;

/** The cluster directives that SENTINEL CONFIG can read and change at run time. */
public final class LiveOptions {

  private LiveOptions() {}

  /** Whether this is a cluster directive, changeable or not. */
  public static boolean isAboutCluster(String name) {
    return LiveSettings.isAboutCluster(name);
  }

  /** The current values, by directive. */
  public static Map<String, String> of(Membership membership) {
    return LiveSettings.texts(membership.settings());
  }

  /** Why the directive cannot take this value at run time; empty if it can. */
  public static Optional<String> objection(String name, String value) {
    return LiveSettings.objection(name, value);
  }

  /** Applies values that have passed {@link #objection}. */
  public static void change(Membership membership, Map<String, String> values) {
    membership.change(now -> LiveSettings.change(now, values));
  }
}
