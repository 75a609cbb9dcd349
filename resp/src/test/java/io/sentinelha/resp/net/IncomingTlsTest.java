package io.sentinelha.resp.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import io.sentinelha.testkit.EachTlsProvider;
import io.sentinelha.testkit.TestAuthority;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@EachTlsProvider
final class IncomingTlsTest {

  private final UnpooledByteBufAllocator memory = new UnpooledByteBufAllocator(true);
  private final EmbeddedChannel server = new EmbeddedChannel();
  private final EmbeddedChannel client = new EmbeddedChannel();

  @BeforeEach
  void connect(@TempDir Path directory) throws Exception {
    TestAuthority authority = TestAuthority.loopback(directory, "tls");
    String certificate = authority.certificateFile().toString();
    TlsFiles files =
        new TlsFiles(
            Map.of(
                "tls-cert-file", certificate,
                "tls-ca-cert-file", certificate,
                "tls-key-file", authority.keyFile().toString()));
    server.config().setAllocator(memory);
    server.pipeline().addLast(IncomingTls.handler(files.server(), server));
    SslHandler dialing = TlsFiles.clientHandler(files.client(), client, "127.0.0.1");
    client.pipeline().addLast(dialing);
  }

  @AfterEach
  void close() {
    client.finishAndReleaseAll();
    server.finishAndReleaseAll();
  }

  @Test
  void aHandshakeMayWaitForThousandsOfOthers() {
    server.advanceTimeBy(5, TimeUnit.MINUTES);
    server.runScheduledPendingTasks();
    assertThat(server.isOpen()).isTrue();

    shakeHands();
  }

  @Test
  void aClientThatSendsSteadilyHoldsNoDirectMemoryBetweenReads() {
    shakeHands();
    int sent = 1_000_000;
    client.writeOutbound(Unpooled.wrappedBuffer(new byte[sent]));
    ByteBuf records = outputOf(client);

    int received = 0;
    while (records.isReadable()) {
      int length = Math.min(records.readableBytes(), 30_001); // Ends inside a record.
      server.writeInbound(memory.directBuffer(length).writeBytes(records, length));
      for (ByteBuf plain = server.readInbound(); plain != null; plain = server.readInbound()) {
        received += plain.readableBytes();
        plain.release();
      }
      assertThat(memory.metric().usedDirectMemory()).isZero();
    }
    assertThat(received).isEqualTo(sent);
  }

  private void shakeHands() {
    for (int round = 0; round < 3; round++) {
      server.writeInbound(outputOf(client));
      client.writeInbound(outputOf(server));
    }
    assertThat(server.pipeline().get(SslHandler.class).handshakeFuture().isSuccess()).isTrue();
  }

  private static ByteBuf outputOf(EmbeddedChannel channel) {
    ByteBuf all = Unpooled.buffer();
    for (ByteBuf next = channel.readOutbound(); next != null; next = channel.readOutbound()) {
      all.writeBytes(next);
      next.release();
    }
    return all;
  }
}
