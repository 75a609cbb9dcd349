package io.sentinelha.resp.server.loop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests when a GC is forced, with a fake heap of 1,000 MiB whose collections take 100 ns. */
final class HeapHeadroomTest {

  private static final long MIB = 1 << 20;

  private final ModelHeap heap = new ModelHeap();
  private final HeapHeadroom room = new HeapHeadroom(heap);

  @Test
  void collectsOnlyWhenTheHeapIsNearlyFull() {
    heap.garbage = 800 * MIB;

    assertThat(room.fits(50 * MIB)).isTrue();
    assertThat(heap.collections).isZero();
    assertThat(room.fits(200 * MIB)).isTrue();
    assertThat(heap.collections).isOne();
  }

  @Test
  void oversizedAllocationIsRejectedWithoutGc() {
    assertThat(room.fits(950 * MIB)).isFalse();
    assertThat(heap.collections).isZero();
  }

  @Test
  void unsuccessfulGcIsNotRepeatedAtOnce() {
    heap.live = 800 * MIB;
    assertThat(room.fits(200 * MIB)).isFalse();

    heap.now += 399;
    assertThat(room.fits(200 * MIB)).isFalse();
    assertThat(heap.collections).isOne();

    heap.now++;
    heap.garbage = heap.live;
    heap.live = 0;
    assertThat(room.fits(200 * MIB)).isTrue();
  }

  @Test
  void memoryOfARefusedCommandIsAvailableAtOnce() {
    heap.live = 800 * MIB;
    assertThat(room.fits(200 * MIB)).isFalse();
    heap.garbage = heap.live;
    heap.live = 0;
    room.released(heap.garbage);
    assertThat(room.fits(200 * MIB)).isTrue();
  }

  @Test
  void rejectionDoesNotApplyToSmallerAllocations() {
    heap.live = 800 * MIB;
    assertThat(room.fits(200 * MIB)).isFalse();

    heap.garbage = 100 * MIB;
    assertThat(room.fits(10 * MIB)).isTrue();
  }

  @Test
  void writeNeedsMemoryForItsCopies() {
    assertThat(room.fitsWrite(150 * MIB)).isTrue();
    assertThat(room.fitsWrite(200 * MIB)).isFalse();
  }

  @Test
  void onlyLiveDataExhaustsTheHeap() {
    heap.garbage = 950 * MIB;
    assertThat(room.isExhausted()).isFalse();
    heap.live = 950 * MIB;
    assertThat(room.isExhausted()).isTrue();
    heap.garbage = heap.live;
    heap.live = 0;
    assertThat(room.isExhausted()).as("before the next GC is due").isTrue();
    heap.now += 400;
    assertThat(room.isExhausted()).isFalse();
    assertThat(heap.collections).isEqualTo(3);
  }

  @Test
  void loadAcceptsTheMostThatAMasterDoes() {
    while (!room.isExhausted()) {
      heap.live += MIB;
    }
    heap.garbage = heap.maxBytes() - heap.live;

    assertThat(room.fitsBeforeReserve(10 * MIB)).as("with the load's buffers").isTrue();
  }

  @Test
  void loadFailsWhereGcWouldFollowGc() {
    heap.live = 955 * MIB;
    heap.garbage = 20 * MIB;

    assertThat(room.fitsBeforeReserve(0)).isFalse();
  }

  private static final class ModelHeap extends HeapHeadroom.Heap {
    long live;
    long garbage;
    long now;
    int collections;

    @Override
    public long usedBytes() {
      return live + garbage;
    }

    @Override
    public long maxBytes() {
      return 1000 * MIB;
    }

    @Override
    public void collect() {
      garbage = 0;
      now += 100;
      collections++;
    }

    @Override
    public long nanoTime() {
      return now;
    }
  }
}
