package io.sentinelha.core.status.nodeconfig;

import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.acl.NodePermission;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeFacts;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.quorum.snapshot.ServerVersion;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The replication credentials, TLS settings, ACL users, permissions and version of a data node, for
 * {@link PromotionChecks}. It holds secrets, so it lives for one check and never reaches the
 * engine, the recorder or the log. An empty value is unknown.
 */
public final class NodeConfig {

  /** The commands to send to a node; the constructor takes the replies in this order. */
  public static final List<List<String>> QUERIES =
      List.of(
          List.of("CONFIG", "GET", "masterauth"),
          List.of("CONFIG", "GET", "masteruser"),
          List.of("CONFIG", "GET", "tls-replication"),
          List.of("ACL", "LIST"),
          List.of("CONFIG", "GET", "tls-auth-clients"),
          List.of("CONFIG", "GET", "tls-auth-clients-user"),
          List.of("CONFIG", "GET", "tls-client-cert-file"),
          List.of("INFO"));

  /** Whether the node could be asked. A refusal is an answer too. */
  public enum Contact {
    ANSWERED,
    /** A query got no reply, but the node is not marked as down yet. */
    SILENT,
    DOWN
  }

  final Endpoint address;
  final boolean isDown;
  final boolean isSilent;
  final boolean isPromotable;
  final Optional<ServerVersion> version;
  final Optional<String> masterAuth;
  final Optional<String> masterUser;
  final Optional<Boolean> usesTls;
  final Optional<Map<String, AclRules>> users;
  final Map<NodePermission, String> probeErrors;

  /** The field of a client's certificate that names its user; empty if certificates name none. */
  final Optional<String> certificateField;

  /** The certificate that it presents to a master, if that is the one which it serves. */
  final Optional<X509Certificate> clientCertificate;

  /**
   * Reads a node's replies.
   *
   * @param facts of its last INFO, which may be from before an upgrade
   * @param replies to {@link #QUERIES}; empty where the node refused or did not answer
   * @param probeErrors its error replies to the probes of permissions
   * @param certificate the one that it serves
   */
  public NodeConfig(
      Endpoint address,
      Contact contact,
      int priority,
      NodeFacts facts,
      List<Optional<List<String>>> replies,
      Map<NodePermission, String> probeErrors,
      Optional<X509Certificate> certificate) {
    this.address = address;
    this.isDown = contact == Contact.DOWN;
    this.isSilent = contact == Contact.SILENT;
    this.isPromotable = !isDown && priority != 0;
    this.version =
        replies
            .get(7)
            .<NodeFacts>map(text -> NodeInfo.parse(String.join("", text)))
            .orElse(facts)
            .server()
            .version();
    this.masterAuth = setting(replies.get(0));
    this.masterUser = setting(replies.get(1));
    this.usesTls = setting(replies.get(2)).map("yes"::equals);
    this.users =
        replies.get(3).map(AclRules::parse).filter(all -> all.containsKey(AclRules.DEFAULT_USER));
    this.probeErrors = probeErrors;
    boolean asksForCertificate = !setting(replies.get(4)).equals(Optional.of("no"));
    this.certificateField =
        setting(replies.get(5))
            .map(field -> field.toUpperCase(Locale.ROOT))
            .filter(field -> asksForCertificate && !field.isEmpty() && !field.equals("OFF"));
    this.clientCertificate =
        certificate.filter(any -> setting(replies.get(6)).equals(Optional.of("")));
  }

  /**
   * A server that lacks the directive answers with an empty list, and behaves as if it is unset.
   */
  private static Optional<String> setting(Optional<List<String>> reply) {
    return reply.filter(pair -> pair.size() % 2 == 0).map(p -> p.isEmpty() ? "" : p.get(1));
  }

  String withVersion() {
    return address + version.map(v -> " (" + v + ")").orElse("");
  }
}
