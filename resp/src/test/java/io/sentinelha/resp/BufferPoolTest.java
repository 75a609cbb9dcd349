package io.sentinelha.resp;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BufferPoolTest {

  private final BufferPool buffers = new BufferPool();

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
}
