package io.sentinelha.core.bus;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.sentinelha.core.cluster.Secret;
import org.junit.jupiter.api.Test;

/** Only the next frame in sequence is accepted, and only unmodified. */
final class SealTest {

  private static final byte[] MESSAGE = {1, 2, 3};

  /** Heap buffers need no release, so no leak warning disturbs other tests. */
  private static final UnpooledByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

  private final Proof proof = new Proof(new Secret("sesame"), new byte[] {1}, new byte[] {2});
  private final Seal sender = proof.fromCaller();
  private final Seal receiver = proof.fromCaller();

  private ByteBuf next() {
    return sender.close(HEAP, MESSAGE).skipBytes(Integer.BYTES);
  }

  @Test
  void acceptsFramesInOrder() {
    assertThat(receiver.open(next())).isEqualTo(MESSAGE);
    assertThat(receiver.open(next())).isEqualTo(MESSAGE);
  }

  @Test
  void rejectsAReplayedFrame() {
    ByteBuf frame = next();
    assertThat(receiver.open(frame.copy())).isEqualTo(MESSAGE);
    assertThat(receiver.open(frame)).isNull();
  }

  @Test
  void rejectsAFrameAfterAGap() {
    next();
    assertThat(receiver.open(next())).isNull();
  }

  @Test
  void rejectsAReflectedFrame() {
    assertThat(proof.fromListener().open(next())).isNull();
  }

  @Test
  void aChangedBitIsNoticedWhereverItIs() {
    ByteBuf frame = next();
    for (int i = 0; i < frame.readableBytes(); i++) {
      ByteBuf changed = frame.copy();
      changed.setByte(i, changed.getByte(i) ^ 1);
      assertThat(proof.fromCaller().open(changed)).as("byte %d", i).isNull();
    }
  }

  @Test
  void rejectsAFrameOfAnotherConnection() {
    Proof other = new Proof(new Secret("sesame"), new byte[] {1}, new byte[] {3});
    assertThat(other.fromCaller().open(next())).isNull();
  }

  @Test
  void rejectsATruncatedFrame() {
    assertThat(receiver.open(Unpooled.wrappedBuffer(new byte[Seal.OVERHEAD - 1]))).isNull();
  }
}
