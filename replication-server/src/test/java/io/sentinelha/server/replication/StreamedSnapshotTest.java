package io.sentinelha.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.server.loop.NullTransport;
import io.sentinelha.server.replication.master.DisklessSyncSnapshot;
import io.sentinelha.server.replication.master.SnapshotTransfer;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the distribution of a diskless snapshot to replicas. */
final class StreamedSnapshotTest {

  private static final String MARK = "m".repeat(40);
  private static final String HEADER = "$EOF:" + MARK + "\r\n";
  private static final int CHUNK = 64 << 10;

  /** The transfer must count as complete with its last byte, because the ACK may follow at once. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, CHUNK - 41, CHUNK - 40, CHUNK - 39, CHUNK, 2 * CHUNK - 40})
  void transferIsCompleteWithTheLastByteOfTheMark(int size) throws IOException {
    DisklessSyncSnapshot snapshot = new DisklessSyncSnapshot(MARK);
    SnapshotTransfer payload = snapshot.share();
    snapshot.write(new byte[size], 0, size);
    snapshot.prepare();

    int total = HEADER.length() + size + MARK.length();
    int sent = 0;
    while (sent < total) {
      assertThat(payload.isSent()).as("after %d of %d", sent, total).isFalse();
      snapshot.distribute();
      sent += payload.send(new NullTransport(), CHUNK);
    }

    assertThat(sent).isEqualTo(total);
    assertThat(payload.isSent()).isTrue();
    assertThat(snapshot.isDistributed()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, CHUNK - 40, 3 * CHUNK})
  void everyReplicaGetsItAll(int size) throws IOException {
    DisklessSyncSnapshot snapshot = new DisklessSyncSnapshot(MARK);
    SnapshotTransfer first = snapshot.share();
    SnapshotTransfer second = snapshot.share();
    snapshot.write(new byte[size], 0, size);
    snapshot.prepare();
    snapshot.distribute();

    assertThat(all(first)).isEqualTo(all(second)).isEqualTo(HEADER.length() + size + 40);
    first.close();
    second.close();
    assertThat(snapshot.receivers()).isZero();
  }

  private static int all(SnapshotTransfer payload) throws IOException {
    int sent = 0;
    while (!payload.isSent()) {
      sent += payload.send(new NullTransport(), CHUNK);
    }
    return sent;
  }
}
