package io.sentinelha.core.config.cluster;

import io.sentinelha.core.cluster.ClusterSettings;
import io.sentinelha.core.cluster.Discovery;
import io.sentinelha.core.cluster.Secret;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Builds {@link ClusterSettings}, including the discovery method, from validated directives. */
public final class ClusterSettingsFactory {

  private ClusterSettingsFactory() {}

  /**
   * Builds the settings.
   *
   * @param directory the base of relative paths
   * @return empty if no cluster is configured or a required directive is missing, which is allowed
   *     when checking a file for another host
   */
  public static Optional<ClusterSettings> build(ClusterDraft draft, Path directory) {
    if (!draft.isEnabled() || !draft.missing().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new ClusterSettings(
            draft.get(ClusterKeys.NODE),
            draft.get(ClusterKeys.NAME),
            draft.get(ClusterKeys.SECRET),
            draft.ports(),
            discovery(draft, directory),
            draft.get(ClusterKeys.RETRY),
            draft.find(ClusterKeys.BOOTSTRAP).orElseGet(draft::safeBootstrap),
            draft.find(ClusterKeys.MIN_VOTERS).orElseGet(draft::safeMinVoters),
            draft.get(ClusterKeys.AUTOHEAL),
            draft.get(ClusterKeys.AUTOCLEAN),
            draft.get(ClusterKeys.AUTOCLEAN_MIN_MEMBERS)));
  }

  private static Discovery discovery(ClusterDraft draft, Path directory) {
    return switch (draft.get(ClusterKeys.DISCOVERY)) {
      case MANUAL -> new Discovery.Manual();
      case STATIC -> new Discovery.Static(draft.find(ClusterKeys.SEEDS).orElse(List.of()));
      case MCAST ->
          new Discovery.Multicast(
              draft.get(ClusterKeys.MCAST_GROUP),
              draft.get(ClusterKeys.MCAST_PORTS),
              draft.get(ClusterKeys.MCAST_IFACE),
              draft.get(ClusterKeys.MCAST_TTL),
              draft.get(ClusterKeys.MCAST_LOOP));
      case DNS ->
          new Discovery.Dns(
              draft.get(ClusterKeys.DNS_NAME),
              draft.get(ClusterKeys.DNS_APP),
              draft.get(ClusterKeys.DNS_TYPE));
      case ETCD -> etcd(draft, directory);
      case K8S -> kubernetes(draft, directory);
    };
  }

  private static Discovery etcd(ClusterDraft draft, Path directory) {
    return new Discovery.Etcd(
        draft.get(ClusterKeys.ETCD_SERVER),
        draft.get(ClusterKeys.ETCD_PREFIX),
        draft.get(ClusterKeys.ETCD_TTL),
        draft.find(ClusterKeys.ETCD_AUTHORITY).map(directory::resolve),
        draft.find(ClusterKeys.ETCD_CERTIFICATE).map(directory::resolve),
        draft.find(ClusterKeys.ETCD_KEY).map(directory::resolve),
        draft.find(ClusterKeys.ETCD_KEY_PASSPHRASE),
        draft
            .find(ClusterKeys.ETCD_USER)
            .map(user ->
                new Discovery.EtcdLogin(
                    user, draft.find(ClusterKeys.ETCD_PASSWORD).orElse(new Secret("")))));
  }

  private static Discovery kubernetes(ClusterDraft draft, Path directory) {
    return new Discovery.Kubernetes(
        draft.get(ClusterKeys.K8S_SERVER),
        draft.get(ClusterKeys.K8S_SERVICE),
        draft.get(ClusterKeys.K8S_NAMESPACE),
        draft.get(ClusterKeys.K8S_TYPE),
        draft.get(ClusterKeys.K8S_APP),
        draft.find(ClusterKeys.K8S_SUFFIX).orElse(""),
        draft.get(ClusterKeys.K8S_NOT_READY),
        draft.get(ClusterKeys.K8S_INSECURE),
        directory.resolve(draft.get(ClusterKeys.K8S_ACCOUNT)));
  }
}
