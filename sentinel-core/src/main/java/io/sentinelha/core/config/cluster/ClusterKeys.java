package io.sentinelha.core.config.cluster;

import io.sentinelha.core.cluster.BusPorts;
import io.sentinelha.core.cluster.Discovery.AddressType;
import io.sentinelha.core.cluster.Discovery.RecordType;
import io.sentinelha.core.cluster.Secret;
import io.sentinelha.quorum.roster.NodeName;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** All directives about the cluster. */
public final class ClusterKeys {

  /** Whatever begins so puts a supervisor into a cluster. */
  public static final String PREFIX = "cluster.";

  private static final int MANY = 1000;

  static final ClusterKey<NodeName> NODE =
      ClusterKey.of(
              "node.name",
              "<Name@Host>",
              "",
              "this supervisor's name in its cluster; the host is an address or a full name",
              Values::node)
          .required();

  static final ClusterKey<Secret> SECRET =
      ClusterKey.of(
              "cluster.secret",
              "<word>",
              "",
              "what all members know and nobody else; best 16 characters or more",
              Secret::new)
          .required()
          .secret();

  static final ClusterKey<String> NAME =
      ClusterKey.of(
          "cluster.name",
          "<word>",
          "sentinel",
          "the cluster's name, the same for all members",
          Values::word);

  static final ClusterKey<Search> DISCOVERY =
      ClusterKey.of(
          "cluster.discovery",
          "<manual|static|mcast|dns|etcd|k8s>",
          "manual",
          "where other members are looked for",
          Values.choice(Search.values()));

  static final ClusterKey<Duration> RETRY =
      ClusterKey.of(
          "cluster.retry",
          "<time>",
          "5s",
          "time between two searches",
          Values.time(Duration.ofMillis(100)));

  static final ClusterKey<Integer> BOOTSTRAP =
      ClusterKey.of(
          "cluster.bootstrap-expect",
          "<n>",
          "",
          "nodes that must agree to found the cluster: more than half of all; must be given, except"
              + " with static (follows from the seeds) and manual (1)",
          Values.number(1, MANY));

  static final ClusterKey<Integer> MIN_VOTERS =
      ClusterKey.of(
          "cluster.min-voters",
          "<n>",
          "",
          "fewest members with which there is a failover; 2, with manual discovery 1",
          Values.number(1, MANY));

  static final ClusterKey<Duration> AUTOHEAL =
      ClusterKey.of(
          "cluster.autoheal",
          "<on|off|time>",
          "on",
          "how long after a partition members that are behind are brought up to date; on is 15s",
          Values.timeOrSwitch(Duration.ofSeconds(15)));

  static final ClusterKey<Duration> AUTOCLEAN =
      ClusterKey.of(
          "cluster.autoclean",
          "<on|off|time>",
          "24h",
          "how long a member must be down before the others remove it; on is 24h",
          Values.timeOrSwitch(Duration.ofHours(24)));

  static final ClusterKey<Integer> AUTOCLEAN_LEAST =
      ClusterKey.of(
          "cluster.autoclean-min-members",
          "<n>",
          "3",
          "how many members such a removal must leave",
          Values.number(1, MANY));

  static final ClusterKey<BusPorts.Mode> PORT_MODE =
      ClusterKey.of(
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
      ClusterKey.of(
              "cluster.static.seeds",
              "<Name@Host>,...",
              "",
              "the members to look for",
              Values.list(Values::node))
          .list();

  static final ClusterKey<String> MCAST_GROUP =
      ClusterKey.of("cluster.mcast.addr", "<ip>", "239.192.0.1", "multicast group", Values::group);

  static final ClusterKey<List<Integer>> MCAST_PORTS =
      ClusterKey.of(
              "cluster.mcast.ports",
              "<port>,...",
              "4369,4370",
              "UDP ports: the first free one is listened on, all are called",
              Values.list(Values::port))
          .list();

  static final ClusterKey<String> MCAST_IFACE =
      ClusterKey.of(
          "cluster.mcast.iface",
          "<ip>",
          "0.0.0.0",
          "local address to send from and listen on",
          Values::address);

  static final ClusterKey<Integer> MCAST_TTL =
      ClusterKey.of(
          "cluster.mcast.ttl",
          "<n>",
          "255",
          "routers that a datagram may pass; 0 keeps it on this host",
          Values.number(0, 255));

  static final ClusterKey<Boolean> MCAST_LOOP =
      ClusterKey.of(
          "cluster.mcast.loop",
          "<on|off>",
          "on",
          "whether other members on this host hear it",
          Values::onOff);

  static final ClusterKey<String> DNS_NAME =
      ClusterKey.of("cluster.dns.name", "<host name>", "", "the name to ask for", Values::host)
          .required();

  static final ClusterKey<String> DNS_APP =
      ClusterKey.of(
              "cluster.dns.app",
              "<Name>",
              "",
              "the part before '@' in the names of all members",
              Values::app)
          .required();

  static final ClusterKey<RecordType> DNS_TYPE =
      ClusterKey.of(
          "cluster.dns.type",
          "<a|aaaa|srv>",
          "a",
          "the records to ask for",
          Values.choice(RecordType.values()));

  static final ClusterKey<List<URI>> ETCD_SERVER =
      ClusterKey.of(
              "cluster.etcd.server",
              "<url>,...",
              "",
              "etcd's servers, tried in this order",
              Values.list(Values::url))
          .list()
          .required();

  static final ClusterKey<String> ETCD_PREFIX =
      ClusterKey.of(
          "cluster.etcd.prefix", "<word>", "sentinel", "in front of all keys", Values::word);

  static final ClusterKey<Duration> ETCD_TTL =
      ClusterKey.of(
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
      ClusterKey.of(
              "cluster.k8s.apiserver",
              "<url>",
              "",
              "the API's address: https://kubernetes.default.svc within a cluster",
              Values::url)
          .required();

  static final ClusterKey<String> K8S_SERVICE =
      ClusterKey.of(
              "cluster.k8s.service_name",
              "<name>",
              "",
              "the service whose endpoints are the members",
              Values::word)
          .required();

  static final ClusterKey<String> K8S_NAMESPACE =
      ClusterKey.of(
          "cluster.k8s.namespace", "<name>", "default", "the service's namespace", Values::word);

  static final ClusterKey<AddressType> K8S_TYPE =
      ClusterKey.of(
          "cluster.k8s.address_type",
          "<ip|dns|hostname>",
          "ip",
          "what the part behind '@' is made of",
          Values.choice(AddressType.values()));

  static final ClusterKey<String> K8S_APP =
      ClusterKey.of(
              "cluster.k8s.app_name",
              "<Name>",
              "",
              "the part before '@' in the names of all members",
              Values::app)
          .required();

  static final ClusterKey<String> K8S_SUFFIX =
      ClusterKey.of(
          "cluster.k8s.suffix",
          "<domain>",
          "",
          "end of host names: pod.cluster.local for dns, svc.cluster.local for hostname",
          Values::suffix);

  static final ClusterKey<Boolean> K8S_NOT_READY =
      ClusterKey.of(
          "cluster.k8s.not_ready",
          "<on|off>",
          "off",
          "whether pods that are not ready are found too",
          Values::onOff);

  static final ClusterKey<Boolean> K8S_INSECURE =
      ClusterKey.of(
          "cluster.k8s.insecure",
          "<on|off>",
          "off",
          "whether any certificate of the API is taken, and http too",
          Values::onOff);

  static final ClusterKey<Path> K8S_ACCOUNT =
      ClusterKey.of(
          "cluster.k8s.account",
          "<folder>",
          "/var/run/secrets/kubernetes.io/serviceaccount",
          "with the service account's token and ca.crt",
          Values::path);

  /** In the order in which they are explained. */
  public static final List<ClusterKey<?>> ALL =
      List.of(
          NODE,
          SECRET,
          NAME,
          DISCOVERY,
          RETRY,
          BOOTSTRAP,
          MIN_VOTERS,
          AUTOHEAL,
          AUTOCLEAN,
          AUTOCLEAN_LEAST,
          PORT_MODE,
          BASE_PORT,
          MAPPER_PORT,
          LISTEN_MIN,
          LISTEN_MAX,
          SEEDS,
          MCAST_GROUP,
          MCAST_PORTS,
          MCAST_IFACE,
          MCAST_TTL,
          MCAST_LOOP,
          buffer("cluster.mcast.sndbuf", "16KB"),
          buffer("cluster.mcast.recbuf", "16KB"),
          buffer("cluster.mcast.buffer", "32KB"),
          DNS_NAME,
          DNS_APP,
          DNS_TYPE,
          ETCD_SERVER,
          ETCD_PREFIX,
          ETCD_TTL,
          ETCD_AUTHORITY,
          ETCD_CERTIFICATE,
          ETCD_KEY,
          K8S_SERVER,
          K8S_SERVICE,
          K8S_NAMESPACE,
          K8S_TYPE,
          K8S_APP,
          K8S_SUFFIX,
          K8S_NOT_READY,
          K8S_INSECURE,
          K8S_ACCOUNT);

  private ClusterKeys() {}

  private static ClusterKey<Integer> port(String name, int standard, String summary) {
    return ClusterKey.of(name, "<port>", Integer.toString(standard), summary, Values::port);
  }

  private static ClusterKey<Path> file(String name, String summary) {
    return ClusterKey.of(name, "<path>", "", summary, Values::path);
  }

  /** A size of a socket's buffer, which is taken so that settings of EMQX can stay. */
  private static ClusterKey<String> buffer(String name, String standard) {
    String summary = "no effect: our datagrams are small and few";
    return ClusterKey.of(name, "<size>", standard, summary, Values::size);
  }
}
