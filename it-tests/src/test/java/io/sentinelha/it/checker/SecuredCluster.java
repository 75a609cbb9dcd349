package io.sentinelha.it.checker;

import static io.sentinelha.it.checker.NamespaceGroup.NAME;
import static java.util.stream.Collectors.joining;

import io.sentinelha.it.checker.GroupProcess.Kind;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSocketFactory;

/**
 * A cluster of supervisors in three zones, with TLS on every port and the users of the manual's
 * security page. Settings that release fba73d48 rejects are added when a process is upgraded.
 */
final class SecuredCluster implements Deployment {

  private static final List<String> ZONES = List.of("a", "b", "c");
  private static final String PROXY_PERMISSION = " +sentinel|proxy";

  private final List<String> securityPage;
  private final boolean bundled;
  private final TestAuthority authority;
  private final SSLSocketFactory sockets;

  SecuredCluster(Path checkout, Path directory, boolean bundled)
      throws IOException, GeneralSecurityException {
    this.securityPage = Files.readAllLines(checkout.resolve("docs/security.md"));
    this.bundled = bundled;
    this.authority = TestAuthority.root(directory, "authority");
    this.sockets = authority.issue("checker").context(authority).getSocketFactory();
  }

  Path authorityFile() {
    return authority.certificateFile();
  }

  static String zoneOf(GroupProcess process) {
    return ZONES.get(process.index());
  }

  @Override
  public List<String> directives(GroupProcess process, NamespaceGroup group) throws IOException {
    List<String> lines = new ArrayList<>(tlsDirectives(process));
    switch (process.kind()) {
      case SERVER -> {
        for (String line : documentedLogins("Configure the data nodes")) {
          lines.add(bundled && line.startsWith("user supervisor ") ? line + " +replication" : line);
        }
      }
      case SUPERVISOR -> {
        for (String line : documentedLogins("Configure the supervisors")) {
          lines.add(line.replace(PROXY_PERMISSION, "").replace("mymaster", NAME));
        }
        lines.add("node.name " + nodeName(process));
        lines.add("cluster.secret secret-of-the-checked-cluster");
        lines.add("cluster.discovery static");
        lines.add(
            "cluster.static.seeds "
                + group.supervisors().stream().map(SecuredCluster::nodeName).collect(joining(",")));
      }
      case PROXY -> {
        lines.addAll(documentedLogins("Add a proxy"));
        lines.add("zone " + zoneOf(process));
      }
    }
    return lines;
  }

  private List<String> tlsDirectives(GroupProcess process) throws IOException {
    try {
      TestAuthority own = authority.issue(process.name(), "IP:" + process.address());
      return List.of(
          "port 0",
          "tls-port " + process.port(),
          "tls-replication yes",
          "tls-auth-clients no",
          "tls-cert-file \"" + own.certificateFile() + "\"",
          "tls-key-file \"" + own.keyFile() + "\"",
          "tls-ca-cert-file \"" + authorityFile() + "\"");
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot issue a certificate for " + process, e);
    }
  }

  /** The users and credentials below a heading. Their placeholders serve as the passwords. */
  private List<String> documentedLogins(String heading) {
    List<String> lines =
        securityPage.stream()
            .dropWhile(line -> !line.endsWith(heading))
            .skip(1)
            .takeWhile(line -> !line.startsWith("#"))
            .filter(line -> line.matches("(sentinel )?\\S*(user|-pass|auth) .*"))
            .toList();
    if (lines.isEmpty()) {
      throw new IllegalStateException("docs/security.md has no logins below '" + heading + "'");
    }
    return lines;
  }

  private static String nodeName(GroupProcess supervisor) {
    return supervisor.name() + "@" + supervisor.address();
  }

  @Override
  public List<String> upgradedDirectives(GroupProcess process, List<String> current) {
    List<String> lines = new ArrayList<>(current);
    if (process.kind() == Kind.SUPERVISOR) {
      lines.replaceAll(line -> line.startsWith("user proxy ") ? line + PROXY_PERMISSION : line);
      lines.add("sentinel zone " + zoneOf(process));
      lines.add("sentinel tls-verify-hostnames yes");
    } else if (bundled) {
      lines.add("availability-zone " + zoneOf(process));
    }
    return lines;
  }

  @Override
  public RespClient connect(String host, int port) throws IOException {
    return connectAsAdmin(sockets, host, port, "ADMIN_PASSWORD");
  }

  /** On a busy machine, the handshakes of impatient clients would overload the group. */
  @Override
  public int replyMillis() {
    return 5_000;
  }

  /** Slow enough for an hour on a shared machine. */
  @Override
  public Duration clientInterval() {
    return Duration.ofMillis(500);
  }
}
