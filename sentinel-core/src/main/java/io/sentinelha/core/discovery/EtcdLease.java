package io.sentinelha.core.discovery;

import java.io.IOException;
import java.time.Duration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Keeps a key in etcd under a lease, and recreates both if etcd loses them. */
final class EtcdLease {

  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private final EtcdClient etcd;
  private final String key;
  private final String value;
  private final Duration ttl;
  private String id = "";

  /**
   * @param key in Base64, like {@code value}
   * @param ttl how long the key stays without a refresh; etcd counts in seconds
   */
  EtcdLease(EtcdClient etcd, String key, String value, Duration ttl) {
    this.etcd = etcd;
    this.key = key;
    this.value = value;
    this.ttl = ttl;
  }

  /** Renews the lease and makes sure that it holds the key. */
  void refresh() throws IOException {
    if (id.isEmpty() || !isAlive()) {
      id = "";
      ObjectNode request = JSON.objectNode().put("TTL", Math.max(1, ttl.toSeconds()));
      id = etcd.post("lease/grant", request).path("ID").asString("");
    }
    holdKey();
  }

  /** For an unknown lease, etcd replies with success but no TTL. */
  private boolean isAlive() throws IOException {
    JsonNode answer = etcd.post("lease/keepalive", JSON.objectNode().put("ID", id));
    return answer.path("result").path("TTL").asLong(0) > 0;
  }

  /** Writes only when the key is missing or held by a lease of an earlier process. */
  private void holdKey() throws IOException {
    ObjectNode transaction = JSON.objectNode();
    transaction
        .putArray("compare")
        .addObject()
        .put("key", key)
        .put("target", "LEASE")
        .put("result", "EQUAL")
        .put("lease", id);
    transaction
        .putArray("failure")
        .addObject()
        .putObject("requestPut")
        .put("key", key)
        .put("value", value)
        .put("lease", id);
    etcd.post("kv/txn", transaction);
  }

  /** Removes the key, unless a later process holds it by now. */
  void revoke() throws IOException {
    if (!id.isEmpty()) {
      String ended = id;
      id = "";
      etcd.post("lease/revoke", JSON.objectNode().put("ID", ended));
    }
  }
}
