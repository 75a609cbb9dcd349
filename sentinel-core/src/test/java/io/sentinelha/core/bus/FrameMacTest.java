package io.sentinelha.core.bus;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.sentinelha.core.cluster.Secret;
import org.junit.jupiter.api.Test;

/** Only the next frame in sequence is accepted, and only unmodified. */
final class FrameMacTest {

  private static final byte[] MESSAGE = {1, 2, 3};

  /** Heap buffers need no release, so no leak warning disturbs other tests. */
  private static final UnpooledByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

  private final HandshakeProof proof =
      new HandshakeProof(new Secret("sesame"), new byte[] {1}, new byte[] {2});
  private final FrameMac sender = proof.fromCaller();
  private final FrameMac receiver = proof.fromCaller();

  private ByteBuf next() {
    return sender.sign(HEAP, MESSAGE).skipBytes(Integer.BYTES);
  }

  @Test
  void acceptsFramesInOrder() {
    assertThat(receiver.verify(next())).isEqualTo(MESSAGE);
    assertThat(receiver.verify(next())).isEqualTo(MESSAGE);
  }

  @Test
  void rejectsAReplayedFrame() {
    ByteBuf frame = next();
    assertThat(receiver.verify(frame.copy())).isEqualTo(MESSAGE);
    assertThat(receiver.verify(frame)).isNull();
  }

  @Test
  void rejectsAFrameAfterAGap() {
    next();
    assertThat(receiver.verify(next())).isNull();
  }

  @Test
  void rejectsAReflectedFrame() {
    assertThat(proof.fromListener().verify(next())).isNull();
  }

  @Test
  void aChangedBitIsNoticedWhereverItIs() {
    ByteBuf frame = next();
    for (int i = 0; i < frame.readableBytes(); i++) {
      ByteBuf changed = frame.copy();
      changed.setByte(i, changed.getByte(i) ^ 1);
      assertThat(proof.fromCaller().verify(changed)).as("byte %d", i).isNull();
    }
  }

  @Test
  void rejectsAFrameOfAnotherConnection() {
    HandshakeProof other = new HandshakeProof(new Secret("sesame"), new byte[] {1}, new byte[] {3});
    assertThat(other.fromCaller().verify(next())).isNull();
  }

  @Test
  void rejectsATruncatedFrame() {
    assertThat(receiver.verify(Unpooled.wrappedBuffer(new byte[FrameMac.OVERHEAD - 1]))).isNull();
  }
}
