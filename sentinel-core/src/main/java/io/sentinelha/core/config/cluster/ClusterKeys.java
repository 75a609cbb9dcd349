package io.sentinelha.core.config.cluster;

import io.sentinelha.core.cluster.BusPorts;
import io.sentinelha.core.cluster.Discovery.AddressType;
import io.sentinelha.core.cluster.Discovery.RecordType;
import io.sentinelha.core.cluster.Secret;
import io.sentinelha.core.config.cluster.ClusterKey.Reading;
import io.sentinelha.core.config.cluster.ClusterKey.Trait;
import io.sentinelha.quorum.roster.NodeName;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** All directives about the cluster. */
public final class ClusterKeys {

  /** Whatever begins so puts a supervisor into a cluster. */
  public static final String PREFIX = "cluster.";

  private static final int MANY = 1000;

  /** Filled by the declarations below, so it must stay above them. */
  private static final List<ClusterKey<?>> DECLARED = new ArrayList<>();

  static final ClusterKey<NodeName> NODE =
      key(
          "node.name",
          "<Name@Host>",
          "",
          "this supervisor's name in its cluster; the host is an address or a full name",
          Values::node,
          Trait.REQUIRED);

  static final ClusterKey<Secret> SECRET =
      key(
          "cluster.secret",
          "<word>",
          "",
          "what all members know and nobody else; best 16 characters or more",
          Secret::new,
          Trait.REQUIRED,
          Trait.SECRET);

  static final ClusterKey<String> NAME =
      key(
          "cluster.name",
          "<word>",
          "sentinel",
          "the cluster's name, the same for all members",
          Values::word);

  static final ClusterKey<Search> DISCOVERY =
      key(
          "cluster.discovery",
          "<manual|static|mcast|dns|etcd|k8s>",
          "manual",
          "where other members are looked for",
          Values.choice(Search.values()));

  static final ClusterKey<Duration> RETRY =
      key(
          "cluster.retry",
          "<time>",
          "5s",
          "time between two searches",
          Values.time(Duration.ofMillis(100)));

  static final ClusterKey<Integer> BOOTSTRAP =
      key(
          "cluster.bootstrap-expect",
          "<n>",
          "",
          "nodes that must agree to found the cluster: more than half of all; must be given, except"
              + " with static (follows from the seeds) and manual (1)",
          Values.number(1, MANY));

  static final ClusterKey<Integer> MIN_VOTERS =
      key(
          "cluster.min-voters",
          "<n>",
          "",
          "fewest members with which there is a failover; 2, with manual discovery 1",
          Values.number(1, MANY));

  static final ClusterKey<Duration> AUTOHEAL =
      key(
          "cluster.autoheal",
          "<on|off|time>",
          "on",
          "how long after a partition members that are behind are brought up to date; on is 15s",
          Values.timeOrSwitch(Duration.ofSeconds(15)));

  static final ClusterKey<Duration> AUTOCLEAN =
      key(
          "cluster.autoclean",
          "<on|off|time>",
          "24h",
          "how long a member must be down before the others remove it; on is 24h",
          Values.timeOrSwitch(Duration.ofHours(24)));

  static final ClusterKey<Integer> AUTOCLEAN_LEAST =
      key(
          "cluster.autoclean-min-members",
          "<n>",
          "3",
          "how many members such a removal must leave",
          Values.number(1, MANY));

  static final ClusterKey<BusPorts.Mode> PORT_MODE =
      key(
          "cluster.port-mode",
          "<computed|mapper>",
          "computed",
          "how members know each other's port: from the name, or from a port mapper on each host",
          Values.choice(BusPorts.Mode.values()));

  static final ClusterKey<Integer> BASE_PORT =
      port(
          "cluster.base-port",
          BusPorts.DEFAULT.base(),
          "computed: to it the number at the end of the name is added (sup2: 4372)");

  static final ClusterKey<Integer> MAPPER_PORT =
      port("cluster.mapper-port", BusPorts.DEFAULT.mapper(), "mapper: where port mappers listen");

  static final ClusterKey<Integer> LISTEN_MIN =
      port(
          "cluster.listen-min",
          BusPorts.DEFAULT.lowest(),
          "mapper: first port that this member may take");

  static final ClusterKey<Integer> LISTEN_MAX =
      port("cluster.listen-max", BusPorts.DEFAULT.highest(), "mapper: the last one");

  static final ClusterKey<List<NodeName>> SEEDS =
      key(
          "cluster.static.seeds",
          "<Name@Host>,...",
          "",
          "the members to look for",
          Values.list(Values::node),
          Trait.LIST);

  static final ClusterKey<String> MCAST_GROUP =
      key("cluster.mcast.addr", "<ip>", "239.192.0.1", "multicast group", Values::group);

  static final ClusterKey<List<Integer>> MCAST_PORTS =
      key(
          "cluster.mcast.ports",
          "<port>,...",
          "4369,4370",
          "UDP ports: the first free one is listened on, all are called",
          Values.list(Values::port),
          Trait.LIST);

  static final ClusterKey<String> MCAST_IFACE =
      key(
          "cluster.mcast.iface",
          "<ip>",
          "0.0.0.0",
          "local address to send from and listen on",
          Values::address);

  static final ClusterKey<Integer> MCAST_TTL =
      key(
          "cluster.mcast.ttl",
          "<n>",
          "255",
          "routers that a datagram may pass; 0 keeps it on this host",
          Values.number(0, 255));

  static final ClusterKey<Boolean> MCAST_LOOP =
      key(
          "cluster.mcast.loop",
          "<on|off>",
          "on",
          "whether other members on this host hear it",
          Values::onOff);

  static {
    buffer("cluster.mcast.sndbuf", "16KB");
    buffer("cluster.mcast.recbuf", "16KB");
    buffer("cluster.mcast.buffer", "32KB");
  }

  static final ClusterKey<String> DNS_NAME =
      key(
          "cluster.dns.name",
          "<host name>",
          "",
          "the name to ask for",
          Values::host,
          Trait.REQUIRED);

  static final ClusterKey<String> DNS_APP =
      key(
          "cluster.dns.app",
          "<Name>",
          "",
          "the part before '@' in the names of all members",
          Values::app,
          Trait.REQUIRED);

  static final ClusterKey<RecordType> DNS_TYPE =
      key(
          "cluster.dns.type",
          "<a|aaaa|srv>",
          "a",
          "the records to ask for",
          Values.choice(RecordType.values()));

  static final ClusterKey<List<URI>> ETCD_SERVER =
      key(
          "cluster.etcd.server",
          "<url>,...",
          "",
          "etcd's servers, tried in this order",
          Values.list(Values::url),
          Trait.LIST,
          Trait.REQUIRED);

  static final ClusterKey<String> ETCD_PREFIX =
      key("cluster.etcd.prefix", "<word>", "sentinel", "in front of all keys", Values::word);

  static final ClusterKey<Duration> ETCD_TTL =
      key(
          "cluster.etcd.node_ttl",
          "<time>",
          "1m",
          "after this a node that died is registered no more",
          Values.time(Duration.ofSeconds(1)));

  static final ClusterKey<Path> ETCD_AUTHORITY =
      file("cluster.etcd.ssl.cacertfile", "who signed etcd's certificate, PEM");

  static final ClusterKey<Path> ETCD_CERTIFICATE =
      file("cluster.etcd.ssl.certfile", "our certificate for etcd, PEM");

  static final ClusterKey<Path> ETCD_KEY = file("cluster.etcd.ssl.keyfile", "its key");

  static final ClusterKey<URI> K8S_SERVER =
      key(
          "cluster.k8s.apiserver",
          "<url>",
          "",
          "the API's address: https://kubernetes.default.svc within a cluster",
          Values::url,
          Trait.REQUIRED);

  static final ClusterKey<String> K8S_SERVICE =
      key(
          "cluster.k8s.service_name",
          "<name>",
          "",
          "the service whose endpoints are the members",
          Values::word,
          Trait.REQUIRED);

  static final ClusterKey<String> K8S_NAMESPACE =
      key("cluster.k8s.namespace", "<name>", "default", "the service's namespace", Values::word);

  static final ClusterKey<AddressType> K8S_TYPE =
      key(
          "cluster.k8s.address_type",
          "<ip|dns|hostname>",
          "ip",
          "what the part behind '@' is made of",
          Values.choice(AddressType.values()));

  static final ClusterKey<String> K8S_APP =
      key(
          "cluster.k8s.app_name",
          "<Name>",
          "",
          "the part before '@' in the names of all members",
          Values::app,
          Trait.REQUIRED);

  static final ClusterKey<String> K8S_SUFFIX =
      key(
          "cluster.k8s.suffix",
          "<domain>",
          "",
          "end of host names: pod.cluster.local for dns, svc.cluster.local for hostname",
          Values::suffix);

  static final ClusterKey<Boolean> K8S_NOT_READY =
      key(
          "cluster.k8s.not_ready",
          "<on|off>",
          "off",
          "whether pods that are not ready are found too",
          Values::onOff);

  static final ClusterKey<Boolean> K8S_INSECURE =
      key(
          "cluster.k8s.insecure",
          "<on|off>",
          "off",
          "whether any certificate of the API is taken, and http too",
          Values::onOff);

  static final ClusterKey<Path> K8S_ACCOUNT =
      key(
          "cluster.k8s.account",
          "<folder>",
          "/var/run/secrets/kubernetes.io/serviceaccount",
          "with the service account's token and ca.crt",
          Values::path);

  /** In the order of their declarations, which is that of the manual. */
  public static final List<ClusterKey<?>> ALL = List.copyOf(DECLARED);

  private ClusterKeys() {}

  private static <T> ClusterKey<T> key(
      String name,
      String form,
      String standard,
      String summary,
      Reading<T> reading,
      Trait... traits) {
    ClusterKey<T> key = new ClusterKey<>(name, form, standard, summary, reading, Set.of(traits));
    DECLARED.add(key);
    return key;
  }

  private static ClusterKey<Integer> port(String name, int standard, String summary) {
    return key(name, "<port>", Integer.toString(standard), summary, Values::port);
  }

  private static ClusterKey<Path> file(String name, String summary) {
    return key(name, "<path>", "", summary, Values::path);
  }

  /** A size of a socket's buffer, which is taken so that settings of EMQX can stay. */
  private static void buffer(String name, String standard) {
    String summary = "no effect: our datagrams are small and few";
    key(name, "<size>", standard, summary, Values::size);
  }
}
