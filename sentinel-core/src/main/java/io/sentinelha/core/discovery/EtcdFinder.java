package io.sentinelha.core.discovery;

import io.sentinelha.core.cluster.ClusterSettings;
import io.sentinelha.core.cluster.Discovery;
import io.sentinelha.quorum.roster.NodeName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Discovers nodes in etcd and registers this one: the key {@code <prefix>/<cluster>/nodes/<name>}
 * has the name as its value. It takes no lock, because the nodes agree among themselves on founding
 * a cluster.
 */
final class EtcdFinder implements NodeFinder {

  static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final String prefix;
  private final EtcdClient etcd;
  private final LeaseRefresher registration;
  private final NodeNameExtractor extractor = new NodeNameExtractor();

  /**
   * @param timeout the timeout of one request to one endpoint
   */
  EtcdFinder(ClusterSettings cluster, Discovery.Etcd settings, Duration timeout) {
    this.prefix = settings.prefix() + "/" + cluster.name() + "/nodes/";
    HttpTlsFiles trust =
        new HttpTlsFiles(
            settings.authority(),
            settings.certificate(),
            settings.key(),
            settings.keyPassphrase(),
            false);
    this.etcd =
        new EtcdClient(settings.endpoints(), new JsonHttpClient(trust, timeout), settings.login());
    String self = cluster.self().toString();
    EtcdLease lease = new EtcdLease(etcd, base64(prefix + self), base64(self), settings.ttl());
    this.registration = new LeaseRefresher(lease, settings.ttl().dividedBy(3));
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public List<NodeName> find() throws IOException {
    ObjectNode request =
        JsonNodeFactory.instance
            .objectNode()
            .put("key", base64(prefix))
            .put("range_end", base64(rangeEnd(prefix)))
            .put("limit", NodeNameExtractor.MAX_NAMES + 1);
    List<JsonNode> entries = new ArrayList<>();
    etcd.post("kv/range", request).path("kvs").forEach(entries::add);
    return extractor.names(entries, this::name);
  }

  /** The first key after all keys with this prefix, which ends in a slash. */
  private static String rangeEnd(String prefix) {
    return prefix.substring(0, prefix.length() - 1) + (char) ('/' + 1);
  }

  /** Rejects keys under a longer prefix, even if their value looks like a node name. */
  private NodeName name(JsonNode entry) {
    String value = text(entry.path("value"));
    String key = text(entry.path("key"));
    if (!key.equals(prefix + value)) {
      throw new IllegalArgumentException("the key " + key + " has another value: " + value);
    }
    return NodeName.parse(value);
  }

  private static String text(JsonNode base64) {
    return new String(Base64.getDecoder().decode(base64.asString("")), StandardCharsets.UTF_8);
  }

  @Override
  public void register() throws IOException {
    registration.begin();
  }

  @Override
  public void close() {
    registration.close();
  }
}
