package io.sentinelha.resp;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BufferPoolTest {

  private final BufferPool buffers = new BufferPool(10 << 20);

  @ParameterizedTest
  @ValueSource(
      ints = {0, 1, 100, 2048, 2049, 4096, 4097, 40_000, BufferPool.MAX_POOLED_SIZE, 70_000})
  void anArrayIsAtLeastAsLargeAsWasAskedFor(int least) {
    byte[] first = buffers.acquire(least);
    buffers.release(first);
    assertThat(first.length).isGreaterThanOrEqualTo(least);
    assertThat(buffers.acquire(least).length).isGreaterThanOrEqualTo(least);
  }

  @Test
  void pooledArrayIsReusedByOneCallerAtATime() {
    byte[] first = buffers.acquire(10_000);
    assertThat(buffers.acquire(10_000)).isNotSameAs(first);

    buffers.release(first);

    assertThat(buffers.acquire(16_384)).isSameAs(first);
    assertThat(buffers.acquire(16_384)).isNotSameAs(first);
  }

  @Test
  void arraysOfOtherSizesAreNotKept() {
    byte[] odd = new byte[5000];
    buffers.release(odd);
    assertThat(buffers.acquire(5000)).isNotSameAs(odd);
  }

  @Test
  void aFullPoolKeepsNoMore() {
    BufferPool small = new BufferPool(5 * 4096);
    byte[] kept = new byte[4096];
    byte[] dropped = new byte[4096];
    small.release(kept);
    small.release(dropped);

    assertThat(small.acquire(4096)).isSameAs(kept);
    assertThat(small.acquire(4096)).isNotSameAs(dropped);
  }
}
