package io.sentinelha.server.replication;

import static io.sentinelha.server.replication.ManagedGroup.OK;
import static io.sentinelha.server.replication.ManagedGroup.isCaughtUp;
import static io.sentinelha.server.replication.ManagedGroup.until;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A lossless group in which {@code a} leads, and all three members have the confirmed key k. */
abstract class ManagedGroupFixture {

  @TempDir Path directory;
  ManagedGroup group;
  ReplicationTestNode a;
  ReplicationTestNode b;
  ReplicationTestNode c;

  @BeforeEach
  void formGroup() throws Exception {
    group = new ManagedGroup(directory);
    a = group.start();
    b = group.start();
    c = group.start();
    group.elect(a, b, c);
    assertThat(a.line("SET k v")).isEqualTo(OK);
    until(() -> isCaughtUp(b, a) && isCaughtUp(c, a));
  }

  @AfterEach
  void stopGroup() throws Exception {
    group.close();
  }
}
