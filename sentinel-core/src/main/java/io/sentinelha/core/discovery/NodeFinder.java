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
    return switch (settings.discovery()) {
      case Discovery.Manual _ -> List::of;
      case Discovery.Static list -> () -> list.seeds().stream().distinct().sorted().toList();
      case Discovery.Multicast group ->
          new MulticastFinder(settings, group, MulticastFinder.Timing.DEFAULT);
      case Discovery.Dns dns -> new DnsFinder(dns, DnsFinder.SYSTEM);
      case Discovery.Etcd etcd -> new EtcdFinder(settings, etcd, EtcdFinder.TIMEOUT);
      case Discovery.Kubernetes kubernetes ->
          new KubernetesFinder(settings.self(), kubernetes, KubernetesFinder.TIMEOUT);
    };
  }
}
