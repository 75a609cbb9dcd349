package io.sentinelha.core.status.nodeconfig;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.resp.net.PeerNames;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the nodes of a group with TLS that could not open a new replication link. An open link
 * outlives a change of the settings, so nothing else shows it before that link breaks.
 *
 * @param settings the {@code tls-} settings of each node, as far as they are known
 */
public record ReconnectFindings(
    RemedyCommands commands, Map<Endpoint, Map<String, String>> settings) {

  private static final String PEER_NAME = "tls-expected-peer-name";

  /** The extended key usage clientAuth of RFC 5280. */
  private static final String CLIENT_USAGE = "1.3.6.1.5.5.7.3.2";

  /** Any node may have to replicate from the master, or from a replica that replaces it. */
  public List<Finding> of(PrimaryView group) {
    List<Endpoint> masters =
        group
            .nodes()
            .filter(node -> node.address().equals(group.address()) || node.info().priority() != 0)
            .map(NodeView::address)
            .toList();
    List<Finding> found = new ArrayList<>();
    for (Endpoint node : group.nodes().map(NodeView::address).toList()) {
      masters.stream()
          .filter(master -> !master.equals(node))
          .flatMap(master -> obstacle(node, master).stream())
          .findFirst()
          .ifPresent(found::add);
    }
    return found;
  }

  private Optional<Finding> obstacle(Endpoint node, Endpoint master) {
    // Behind a tunnel that adds TLS, no node has a tls-port.
    if (setting(node, "tls-replication").equals("no")
        && setting(master, "tls-port").equals(Integer.toString(master.port()))) {
      return Optional.of(
          finding(
              node,
              master,
              "it has tls-replication no",
              RemedyCommands.lasting(
                  commands.redis(node, "CONFIG", "SET", "tls-replication", "yes"))));
    }
    return setting(node, "tls-replication").equals("yes")
        ? wrongName(node, master).or(() -> wrongUsage(node, master))
        : Optional.empty();
  }

  private Optional<Finding> wrongName(Endpoint node, Endpoint master) {
    String names = setting(node, PEER_NAME).strip();
    return certificate(master)
        .filter(any -> !names.isEmpty())
        .flatMap(served ->
            new PeerNames(List.of(names.split(" +")), false).mismatch(served, master.host()))
        .map(why ->
            finding(
                node,
                master,
                why,
                RemedyCommands.lasting(commands.redis(node, "CONFIG", "SET", PEER_NAME, "NAME"))
                    .after("choose a NAME that every node's certificate has, ")));
  }

  /** Only the node's master gets to see a separate client certificate. */
  private Optional<Finding> wrongUsage(Endpoint node, Endpoint master) {
    boolean isPresented =
        setting(node, "tls-client-cert-file").isEmpty()
            && setting(master, "tls-auth-clients").matches("yes|optional");
    return certificate(node)
        .filter(own -> isPresented && !allowsClients(own))
        .map(any ->
            finding(
                node,
                master,
                "its certificate is not valid for clients",
                Remedy.of(
                    "give it a tls-cert-file with the extended key usage clientAuth too, or a tls-client-cert-file")));
  }

  private static boolean allowsClients(X509Certificate certificate) {
    try {
      List<String> usages = certificate.getExtendedKeyUsage();
      return usages == null || usages.contains(CLIENT_USAGE);
    } catch (CertificateParsingException e) {
      return false;
    }
  }

  private static Finding finding(Endpoint node, Endpoint master, String why, Remedy remedy) {
    String text = "%s could not open a new replication link to %s: %s".formatted(node, master, why);
    return FindingCode.TLS_RECONNECT.warning(TextValidator.visible(text), remedy).about(node);
  }

  private String setting(Endpoint node, String name) {
    return settings.getOrDefault(node, Map.of()).getOrDefault(name, "");
  }

  private Optional<X509Certificate> certificate(Endpoint node) {
    return Optional.ofNullable(commands.observed().network().handshakes().get(node))
        .flatMap(handshake -> handshake.path().stream().findFirst());
  }
}
