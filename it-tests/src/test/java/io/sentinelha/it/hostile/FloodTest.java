package io.sentinelha.it.hostile;

import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.Product;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/** Clients that flood the supervisor or never read neither starve others nor exhaust its memory. */
@SharesCores
final class FloodTest {

  private static final int PINGS = 100_000;
  private static final int READERS = 100;
  private static final int REQUESTS = 20_000;
  private static final int PARTIAL_SENDERS = 200;

  /** Twice the size of all partial requests, and less than the unread replies would need. */
  private static final long GROWTH_KIB = 512 << 10;

  @AutoClose private StandaloneSupervisor daemon;
  @AutoClose private LatencyProbeClient bystander;
  private long residentBefore;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    // Without a heap limit, resident memory would depend on GC timing. A leak ends the process.
    daemon = StandaloneSupervisor.startBy(Product.withJavaOptions("-Xmx384m", "{conf}"), directory);
    bystander = new LatencyProbeClient(daemon.port());
    residentBefore = daemon.process.residentKib();
  }

  private void assertBounded(TestReporter reporter) throws IOException, InterruptedException {
    long after = daemon.process.residentKib();
    reporter.publishEntry("resident KiB", residentBefore + " -> " + after);
    reporter.publishEntry("bystander", bystander.assertServed());
    assertThat(after - residentBefore).as("growth in KiB").isLessThan(GROWTH_KIB);
  }

  @Test
  void aLongPipelineIsAnsweredInFull(TestReporter reporter) throws Exception {
    try (RawClient wire = daemon.wire()) {
      CompletableFuture<Void> sending =
          CompletableFuture.runAsync(() -> {
            try {
              wire.sendRaw("PING\r\n".repeat(PINGS)).sendRaw("PING end\r\n");
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          });
      String answers = wire.takeUntil("$3\r\nend\r\n");
      sending.join();
      assertThat(answers).isEqualTo("+PONG\r\n".repeat(PINGS) + "$3\r\nend\r\n");
    }
    assertBounded(reporter);
  }

  @Test
  void unreadRepliesUseBoundedMemory(TestReporter reporter) throws Exception {
    String request = "SENTINEL MASTERS\r\nINFO\r\n";
    floodAndAssertBounded(READERS, request.repeat(REQUESTS / 2), reporter);
  }

  @Test
  void partialRequestsUseNoMoreThanTheirSize(TestReporter reporter) throws Exception {
    // An argument of the maximum size, without its last bytes.
    String request = "*2\r\n$4\r\nPING\r\n$1048576\r\n" + "x".repeat((1 << 20) - 10);
    floodAndAssertBounded(PARTIAL_SENDERS, request, reporter);
  }

  /** Sends as much as many connections accept, and reads nothing. */
  private void floodAndAssertBounded(int connections, String bytes, TestReporter reporter)
      throws Exception {
    byte[] content = bytes.getBytes(StandardCharsets.ISO_8859_1);
    List<SocketChannel> channels = new ArrayList<>();
    List<ByteBuffer> pending = new ArrayList<>();
    try {
      for (int i = 0; i < connections; i++) {
        SocketChannel channel = SocketChannel.open();
        channels.add(channel);
        channel.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), daemon.port()));
        channel.configureBlocking(false);
        pending.add(ByteBuffer.wrap(content));
      }
      // Keep writing until no connection has accepted data for a while.
      Idle idle = new Idle();
      until("no connection takes more", () -> idle.since(writeAll(channels, pending)));
      assertBounded(reporter);
    } finally {
      for (SocketChannel channel : channels) {
        channel.close();
      }
    }
  }

  private static final class Idle {
    private static final int LOOKS = 400;
    private int looks;

    /** Whether nothing was written in many consecutive polls. */
    boolean since(long written) {
      looks = written == 0 ? looks + 1 : 0;
      return looks == LOOKS;
    }
  }

  private static long writeAll(List<SocketChannel> channels, List<ByteBuffer> pending) {
    long written = 0;
    for (int i = 0; i < channels.size(); i++) {
      try {
        written += channels.get(i).write(pending.get(i));
      } catch (IOException e) {
        pending.get(i).position(pending.get(i).limit()); // Disconnected, which is also valid.
      }
    }
    return written;
  }
}
