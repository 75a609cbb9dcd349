package io.sentinelha.server.replication;

import static io.sentinelha.server.replication.FakeMaster.encoded;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.loop.NullTransport;
import io.sentinelha.server.command.CommandFamilies;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.engine.TestEngine;
import io.sentinelha.server.replication.replica.FailedMasterCommand;
import io.sentinelha.server.replication.replica.ReplicationStreamApplier;
import io.sentinelha.server.replication.stream.ReplicationHistory;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import io.sentinelha.server.replication.stream.ReplicationStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests failures of replicated commands that a real master cannot trigger. */
final class ApplierTest {

  @Test
  void exceptionStopsTheStreamAndCountsAsPartlyApplied() {
    List<CommandFamily> families = new ArrayList<>(CommandFamilies.all());
    families.add(registry ->
        registry
            .table(ApplierTest.class, "failing.txt")
            .on(
                "explode",
                call -> {
                  throw new IllegalStateException("half-way");
                }));
    DataEngine engine = new TestEngine(families).engine;
    ReplicationHistory history = new ReplicationHistory("a".repeat(40));
    ReplicationStream stream = new ReplicationStream(history, new ReplicationSettings());
    stream.create();
    ServerClient client = engine.clients().open(new NullTransport());
    ReplicationStreamApplier applier =
        new ReplicationStreamApplier(engine, stream, client, question -> {});
    String before = encoded("SET k v");
    byte[] all = (before + encoded("EXPLODE") + encoded("SET k w")).getBytes(ISO_8859_1);

    assertThat(applier.receive(all, 0, all.length)).isNotNull();

    assertThat(applier.failure())
        .isEqualTo(new FailedMasterCommand("explode", "it failed on this replica with ERR", true));
    assertThat(history.offset()).isEqualTo(before.length());
  }
}
