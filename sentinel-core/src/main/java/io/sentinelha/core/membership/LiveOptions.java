package io.sentinelha.core.membership;

import io.sentinelha.core.config.cluster.LiveSettings;
import java.util.Map;
import java.util.Optional;

/** What operators can change about a cluster that runs, in the words of the configuration file. */
public final class LiveOptions {

  private LiveOptions() {}

  /** Whether a name is that of a directive about the cluster, changeable or not. */
  public static boolean isAboutCluster(String name) {
    return LiveSettings.isAboutCluster(name);
  }

  /** What holds now, by the names of the directives. */
  public static Map<String, String> of(Membership membership) {
    return LiveSettings.texts(membership.settings());
  }

  /** Why a directive about the cluster cannot get this value now. */
  public static Optional<String> objection(String name, String value) {
    return LiveSettings.objection(name, value);
  }

  /** Changes what has no {@link #objection}. */
  public static void change(Membership membership, Map<String, String> values) {
    membership.change(now -> LiveSettings.change(now, values));
  }
}
