package io.sentinelha.core.discovery;

import io.sentinelha.core.cluster.ClusterSettings;
import io.sentinelha.core.cluster.Discovery;
import io.sentinelha.quorum.roster.NodeName;
import java.io.IOException;
import java.util.List;

/**
 * One way to find the names of others. Methods may take some seconds, so they are called by a
 * thread of their own, one after another; an interrupt ends a search early. Nothing is remembered
 * between two searches, and a failure leaves the finder as it was: the next search may work.
 */
public interface Finder extends AutoCloseable {

  /**
   * The names that are found now, sorted and each once, perhaps with this node's own among them.
   *
   * @return empty when the question was answered, and the answer is nobody
   * @throws IOException when there was no answer that can be used; the message says what was asked,
   *     and why it failed
   */
  List<NodeName> find() throws IOException;

  /**
   * Lets others find this node from now on, where that takes a registration: it is kept alive until
   * {@link #unregister()}, also over failures of the service.
   *
   * @throws IOException when it has not worked yet; it is tried on without another call
   */
  default void register() throws IOException {}

  /** Ends the registration at once, if the service can be reached; it ends by itself otherwise. */
  default void unregister() {}

  /** Ends the registration, and all that runs in the background. */
  @Override
  default void close() {}

  /**
   * The one that is set. It asks nobody before it is told to; where others are found by multicast
   * it answers them from now on.
   */
  static Finder of(ClusterSettings settings) {
    Discovery where = settings.discovery();
    if (where instanceof Discovery.Manual) {
      return List::of;
    }
    if (where instanceof Discovery.Static list) {
      return () -> list.seeds().stream().distinct().sorted().toList();
    }
    if (where instanceof Discovery.Multicast group) {
      return new MulticastFinder(settings, group);
    }
    if (where instanceof Discovery.Dns dns) {
      return new DnsFinder(dns);
    }
    if (where instanceof Discovery.Etcd etcd) {
      return new EtcdFinder(settings, etcd);
    }
    if (where instanceof Discovery.Kubernetes kubernetes) {
      return new KubernetesFinder(kubernetes);
    }
    throw new AssertionError("no finder for " + where);
  }
}
