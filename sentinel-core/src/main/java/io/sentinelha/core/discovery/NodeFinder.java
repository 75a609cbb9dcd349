package io.sentinelha.core.discovery;

import io.sentinelha.core.cluster.ClusterSettings;
import io.sentinelha.core.cluster.Discovery;
import io.sentinelha.quorum.roster.NodeName;
import java.io.IOException;
import java.util.List;

/**
 * A discovery method: finds the names of other nodes. Methods may block for seconds and are called
 * from one dedicated thread; an interrupt ends a search early. Results are not cached, and a failed
 * search may be retried.
 */
public interface NodeFinder extends AutoCloseable {

  /**
   * Returns the names found now, sorted and distinct, possibly including this node's own.
   *
   * @throws IOException if the lookup failed; a successful lookup without nodes is an empty list
   */
  List<NodeName> find() throws IOException;

  /**
   * Registers this node, if the method needs that, and keeps it registered until {@link #close()},
   * also across outages of the service.
   *
   * @throws IOException if the first attempt failed; it is retried in the background
   */
  default void register() throws IOException {}

  /** Stops all background work, and removes the registration or else lets it expire. */
  @Override
  default void close() {}

  /** Creates the configured finder. A multicast finder answers other nodes from now on. */
  static NodeFinder of(ClusterSettings settings) {
    Discovery where = settings.discovery();
    if (where instanceof Discovery.Manual) {
      return List::of;
    }
    if (where instanceof Discovery.Static list) {
      return () -> list.seeds().stream().distinct().sorted().toList();
    }
    if (where instanceof Discovery.Multicast group) {
      return new MulticastFinder(settings, group, MulticastFinder.Timing.DEFAULT);
    }
    if (where instanceof Discovery.Dns dns) {
      return new DnsFinder(dns, DnsFinder.SYSTEM);
    }
    if (where instanceof Discovery.Etcd etcd) {
      return new EtcdFinder(settings, etcd, EtcdFinder.TIMEOUT);
    }
    if (where instanceof Discovery.Kubernetes kubernetes) {
      return new KubernetesFinder(settings.self(), kubernetes, KubernetesFinder.TIMEOUT);
    }
    throw new AssertionError("no finder for " + where);
  }
}
