package io.sentinelha.it.clients;

import static io.sentinelha.it.Waits.until;
import static io.sentinelha.it.Waits.untilLogged;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.GroupSettings;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.GroupBuilder;
import io.sentinelha.it.Product;
import io.sentinelha.it.Resources;
import io.sentinelha.it.Standalone;
import io.sentinelha.testkit.SharesCores;
import io.sentinelha.testkit.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Client libraries follow a failover in a group that requires TLS and ACL users and announces host
 * names.
 */
@SharesCores
final class EncryptedTest {

  private static final int SUPERVISORS = 3;
  private static final GroupSettings.Secrets SECRETS = GroupBuilder.SECRETS;
  private static final String USER = "app";

  /** The permissions that the manual recommends for clients. */
  private static final String CLIENT_RIGHTS =
      "+ping +hello +client|setname +subscribe +psubscribe +sentinel|get-master-addr-by-name"
          + " +sentinel|master +sentinel|masters +sentinel|sentinels +sentinel|replicas"
          + " +sentinel|slaves";

  @TempDir private Path directory;
  @RegisterExtension final Resources resources = new Resources();

  @Test
  void everyLibrarySurvivesAFailover() throws Exception {
    TestAuthority certificate =
        TestAuthority.root(directory, "localhost", "DNS:localhost", "IP:127.0.0.1");
    ServerProcess master = startServer(certificate, "");
    startServer(certificate, "replicaof localhost " + master.port);
    List<ServerProcess> supervisors = new ArrayList<>();
    while (supervisors.size() < SUPERVISORS) {
      supervisors.add(startSupervisor(certificate, master));
    }
    for (ServerProcess supervisor : supervisors) {
      untilLogged(supervisor, "+slave ");
      until(
          "the supervisors know each other",
          () -> supervisor.output().split("\\+sentinel ", -1).length >= SUPERVISORS);
    }
    ClientSetup setup =
        new ClientSetup(
            "orders",
            supervisors.stream().map(ServerProcess::port).toList(),
            ReadFrom.PRIMARY,
            Optional.of(SECRETS),
            Optional.of(new ClientSetup.Encryption(USER, certificate.certificateFile())));

    Map<Library, SentinelClient> clients = new EnumMap<>(Library.class);
    for (Library library : Library.values()) {
      clients.put(library, resources.add(library.connect(setup)));
    }
    clients.forEach((library, client) -> write(client, library + "-before"));

    master.kill();

    for (Map.Entry<Library, SentinelClient> client : clients.entrySet()) {
      write(client.getValue(), client.getKey() + "-after");
      String before = client.getKey() + "-before";
      assertThat(client.getValue().read(before)).contains(before);
    }
  }

  private ServerProcess startServer(TestAuthority certificate, String role) throws IOException {
    return start(
        Product.REDIS_SERVER,
        certificate,
        role,
        "save \"\"",
        "repl-diskless-sync-delay 0",
        "tls-auth-clients no",
        "user default off",
        "user " + USER + " on >" + SECRETS.server() + " ~* &* +@all",
        "masteruser " + USER,
        "masterauth " + SECRETS.server());
  }

  private ServerProcess startSupervisor(TestAuthority certificate, ServerProcess master)
      throws IOException {
    return start(
        Product.SUPERVISOR,
        certificate,
        "tls-auth-clients no",
        "sentinel resolve-hostnames yes",
        "sentinel announce-hostnames yes",
        "sentinel announce-ip localhost",
        "sentinel monitor orders localhost " + master.port + " 2",
        "sentinel down-after-milliseconds orders " + Product.PATIENT_MILLIS,
        "sentinel connection-refused-down-after-milliseconds orders " + Product.REFUSED_MILLIS,
        "sentinel auth-user orders " + USER,
        "sentinel auth-pass orders " + SECRETS.server(),
        "user default off",
        "user " + USER + " on >" + SECRETS.supervisor() + " &* " + CLIENT_RIGHTS,
        "user peer on >for-peers &* +@all -shutdown",
        "sentinel sentinel-user peer",
        "sentinel sentinel-pass for-peers");
  }

  private ServerProcess start(List<String> command, TestAuthority certificate, String... lines)
      throws IOException {
    Path home = Files.createTempDirectory(directory, "node");
    return resources.add(Standalone.startWithTls(home, command, certificate, lines));
  }

  private static void write(SentinelClient client, String key) {
    until(
        "the client writes and reads " + key,
        () -> {
          client.write(key, key);
          return client.read(key).equals(Optional.of(key));
        });
  }
}
