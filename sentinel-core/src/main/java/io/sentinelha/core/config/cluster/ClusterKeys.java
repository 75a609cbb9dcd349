package io.sentinelha.core.config.cluster;

import io.sentinelha.core.cluster.BusPorts;
import io.sentinelha.core.cluster.Discovery.AddressType;
import io.sentinelha.core.cluster.Discovery.RecordType;
import io.sentinelha.core.cluster.Secret;
import io.sentinelha.core.config.cluster.ClusterKey.ClusterValueParser;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.quorum.roster.NodeName;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Typed keys for the cluster directives. Their defaults are in {@code directives.txt}. */
public final class ClusterKeys {

  /** Any directive with this prefix enables cluster membership. */
  public static final String PREFIX = "cluster.";

  private static final int MAX_MEMBERS = 1000;

  /** Filled by the declarations below, so it must stay above them. */
  private static final List<ClusterKey<?>> DECLARED = new ArrayList<>();

  static final ClusterKey<NodeName> NODE = key("node.name", ClusterValueParsers::node);

  static final ClusterKey<Secret> SECRET = key("cluster.secret", Secret::new);

  static final ClusterKey<String> NAME = key("cluster.name", ClusterValueParsers::word);

  static final ClusterKey<DiscoveryMethod> DISCOVERY =
      key("cluster.discovery", ClusterValueParsers.choice(DiscoveryMethod.values()));

  static final ClusterKey<Duration> RETRY =
      key("cluster.retry", ClusterValueParsers.time(Duration.ofMillis(100)));

  static final ClusterKey<Integer> BOOTSTRAP =
      key("cluster.bootstrap-expect", ClusterValueParsers.number(1, MAX_MEMBERS));

  static final ClusterKey<Integer> MIN_VOTERS =
      key("cluster.min-voters", ClusterValueParsers.number(1, MAX_MEMBERS));

  static final ClusterKey<Duration> AUTOHEAL =
      key("cluster.autoheal", ClusterValueParsers.timeOrSwitch(Duration.ofSeconds(15)));

  static final ClusterKey<Duration> AUTOCLEAN =
      key("cluster.autoclean", ClusterValueParsers.timeOrSwitch(Duration.ofHours(24)));

  static final ClusterKey<Integer> AUTOCLEAN_MIN_MEMBERS =
      key("cluster.autoclean-min-members", ClusterValueParsers.number(1, MAX_MEMBERS));

  static final ClusterKey<BusPorts.Mode> PORT_MODE =
      key("cluster.port-mode", ClusterValueParsers.choice(BusPorts.Mode.values()));

  static final ClusterKey<Integer> BASE_PORT = key("cluster.base-port", ClusterValueParsers::port);

  static final ClusterKey<Integer> MAPPER_PORT =
      key("cluster.mapper-port", ClusterValueParsers::port);

  static final ClusterKey<Integer> LISTEN_MIN =
      key("cluster.listen-min", ClusterValueParsers::port);

  static final ClusterKey<Integer> LISTEN_MAX =
      key("cluster.listen-max", ClusterValueParsers::port);

  static final ClusterKey<List<NodeName>> SEEDS =
      key("cluster.static.seeds", ClusterValueParsers.list(ClusterValueParsers::node));

  static final ClusterKey<String> MCAST_GROUP =
      key("cluster.mcast.addr", ClusterValueParsers::group);

  static final ClusterKey<List<Integer>> MCAST_PORTS =
      key("cluster.mcast.ports", ClusterValueParsers.list(ClusterValueParsers::port));

  static final ClusterKey<String> MCAST_IFACE =
      key("cluster.mcast.iface", ClusterValueParsers::address);

  static final ClusterKey<Integer> MCAST_TTL =
      key("cluster.mcast.ttl", ClusterValueParsers.number(0, 255));

  static final ClusterKey<Boolean> MCAST_LOOP =
      key("cluster.mcast.loop", ClusterValueParsers::onOff);

  static {
    key("cluster.mcast.sndbuf", ClusterValueParsers::size);
    key("cluster.mcast.recbuf", ClusterValueParsers::size);
    key("cluster.mcast.buffer", ClusterValueParsers::size);
  }

  static final ClusterKey<String> DNS_NAME = key("cluster.dns.name", ClusterValueParsers::host);

  static final ClusterKey<String> DNS_APP = key("cluster.dns.app", ClusterValueParsers::app);

  static final ClusterKey<RecordType> DNS_TYPE =
      key("cluster.dns.type", ClusterValueParsers.choice(RecordType.values()));

  static final ClusterKey<List<URI>> ETCD_SERVER =
      key("cluster.etcd.server", ClusterValueParsers.list(ClusterValueParsers::url));

  static final ClusterKey<String> ETCD_PREFIX =
      key("cluster.etcd.prefix", ClusterValueParsers::word);

  static final ClusterKey<Duration> ETCD_TTL =
      key("cluster.etcd.node_ttl", ClusterValueParsers.time(Duration.ofSeconds(1)));

  static final ClusterKey<String> ETCD_USER = key("cluster.etcd.username", text -> text);

  static final ClusterKey<Secret> ETCD_PASSWORD = key("cluster.etcd.password", Secret::new);

  static final ClusterKey<Path> ETCD_AUTHORITY =
      key("cluster.etcd.ssl.cacertfile", ClusterValueParsers::path);

  static final ClusterKey<Path> ETCD_CERTIFICATE =
      key("cluster.etcd.ssl.certfile", ClusterValueParsers::path);

  static final ClusterKey<Path> ETCD_KEY =
      key("cluster.etcd.ssl.keyfile", ClusterValueParsers::path);

  static final ClusterKey<Secret> ETCD_KEY_PASSPHRASE =
      key("cluster.etcd.ssl.password", Secret::new);

  static final ClusterKey<URI> K8S_SERVER = key("cluster.k8s.apiserver", ClusterValueParsers::url);

  static final ClusterKey<String> K8S_SERVICE =
      key("cluster.k8s.service_name", ClusterValueParsers::word);

  static final ClusterKey<String> K8S_NAMESPACE =
      key("cluster.k8s.namespace", ClusterValueParsers::word);

  static final ClusterKey<AddressType> K8S_TYPE =
      key("cluster.k8s.address_type", ClusterValueParsers.choice(AddressType.values()));

  static final ClusterKey<String> K8S_APP = key("cluster.k8s.app_name", ClusterValueParsers::app);

  static final ClusterKey<String> K8S_SUFFIX =
      key("cluster.k8s.suffix", ClusterValueParsers::suffix);

  static final ClusterKey<Boolean> K8S_NOT_READY =
      key("cluster.k8s.not_ready", ClusterValueParsers::onOff);

  static final ClusterKey<Boolean> K8S_INSECURE =
      key("cluster.k8s.insecure", ClusterValueParsers::onOff);

  static final ClusterKey<Path> K8S_ACCOUNT = key("cluster.k8s.account", ClusterValueParsers::path);

  /** In declaration order. */
  public static final List<ClusterKey<?>> ALL = List.copyOf(DECLARED);

  private ClusterKeys() {}

  public static ClusterKey<?> named(String name) {
    return ALL.stream().filter(key -> key.name().equals(name)).findFirst().orElseThrow();
  }

  private static <T> ClusterKey<T> key(String name, ClusterValueParser<T> reading) {
    ClusterKey<T> key = new ClusterKey<>(Directives.server(name).orElseThrow(), reading);
    DECLARED.add(key);
    return key;
  }
}
