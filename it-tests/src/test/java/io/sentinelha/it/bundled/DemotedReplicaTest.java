package io.sentinelha.it.bundled;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.SharesCores;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A replica that was promoted and demoted again reports {@code master_link_down_since_seconds:-1}.
 * Replica selection relies on that field to distinguish an abandoned promotion from a restarted
 * master.
 */
@SharesCores
final class DemotedReplicaTest {

  @Test
  void bothKindsOfServerForgetTheirLinkWhenPromoted(@TempDir Path directory) throws Exception {
    List<List<String>> servers =
        List.of(Product.REDIS_SERVER, Product.REDIS_SERVER, Product.SERVER);
    try (ProcessGroup group =
        Product.group(1).supervisors(List.of()).servers(servers).start(directory)) {
      group.primary().kill();
      for (ServerProcess replica : group.servers().subList(1, 3)) {
        try (RespClient client = group.connect(replica)) {
          client.call("REPLICAOF", "NO", "ONE");
          client.call("REPLICAOF", "127.0.0.1", "" + group.primary().port);

          assertThat(RespClient.info(client.call("INFO", "replication")))
              .containsEntry("master_link_down_since_seconds", "-1");
        }
      }
    }
  }
}
