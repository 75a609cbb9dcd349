package io.sentinelha.server.persist;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.command.CommandFamilies;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.engine.TestEngine;
import io.sentinelha.server.keyspace.Database;
import io.sentinelha.server.keyspace.FunctionSources;
import io.sentinelha.server.persist.load.IncrementalFileLoader;
import io.sentinelha.server.persist.load.LoadListener;
import io.sentinelha.server.persist.load.LoadProgress;
import io.sentinelha.server.persist.load.LoadSequence;
import io.sentinelha.server.persist.load.RdbKeyInserter;
import io.sentinelha.server.rdb.RdbBatch;
import io.sentinelha.server.rdb.RdbBuilder;
import io.sentinelha.server.rdb.RdbEntry;
import io.sentinelha.server.rdb.RdbInput;
import io.sentinelha.server.rdb.RdbReader;
import io.sentinelha.server.rdb.RdbScanner;
import io.sentinelha.server.store.HeapEntry;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.collection.HashValue;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests the memory use of loading an RDB file. */
final class LoaderTest {

  private static final long MOST_BYTES = 16 << 20;

  private final DataEngine engine = new TestEngine(CommandFamilies.all()).engine;
  private final List<Database> aside = engine.databases().createDetached();
  private final RdbKeyInserter loader =
      new RdbKeyInserter(
          engine,
          aside,
          new LoadProgress(),
          RdbKeyInserter.Mode.FULL_SYNC,
          engine::now,
          new FunctionSources(),
          LoadListener.NONE);

  private static Object item(String key) {
    Slice text = Slice.of(key.getBytes(UTF_8));
    return Items.string(text, text, Items.NEVER, false);
  }

  private static RdbBatch batchOf(Object... content) {
    RdbBatch batch = new RdbBatch();
    for (Object each : content) {
      batch.add(each, RdbEntry.UNKNOWN, RdbEntry.UNKNOWN);
    }
    return batch;
  }

  @Test
  void sizeHintsCannotExhaustMemory() throws IOException {
    for (int i = 0; i < aside.size(); i++) {
      loader.applyBatch(batchOf(new RdbEntry.Select(i), new RdbEntry.SizeHint(Long.MAX_VALUE)));
    }
    assertThat(aside.stream().mapToLong(db -> db.keys().memory()).sum()).isLessThan(MOST_BYTES);
  }

  /** A long key keeps a small hash from being copied into a record. */
  @Test
  void hashesThatKeepTheirListpacksDoNotShareThem() throws IOException {
    RdbBuilder dump = RdbBuilder.version(10);
    List<String> fields = List.of("a", "b");
    for (String field : fields) {
      dump.key(16, field.repeat(5_000)).string(RdbBuilder.listpack(field, "value"));
    }
    byte[] file = dump.end();

    new RdbReader(RdbInput.of(new ByteArrayInputStream(file), file.length), engine.encodingLimits())
        .read(batch -> {
          loader.applyBatch(batch);
          return batch.clear();
        });

    for (String field : fields) {
      Object item = aside.get(0).find(field.repeat(5_000).getBytes(UTF_8));
      HashValue hash = (HashValue) ((HeapEntry) Objects.requireNonNull(item)).value();
      assertThat(hash.has(Slice.of(field.getBytes(UTF_8)))).isTrue();
    }
  }

  @Test
  void replacedDataIsReleased() throws IOException {
    Database served = engine.databases().get(0);
    served.keys().put(item("old"));
    loader.applyBatch(batchOf(item("new")));

    engine.replace(aside);

    assertThat(served.find("new".getBytes(UTF_8))).isNotNull();
    assertThat(served.keys().size()).isEqualTo(1);
    assertThat(aside.get(0).keys().size()).isZero();
  }

  @Test
  void aCancelledSequenceTakesNoFurtherStep() {
    TestEngine server = new TestEngine(CommandFamilies.all());
    List<String> calls = new ArrayList<>();
    IncrementalFileLoader endless =
        new IncrementalFileLoader() {
          @Override
          public boolean step(long endNanos) {
            calls.add("step");
            return false;
          }

          @Override
          public void cancel() {
            calls.add("cancel");
          }
        };
    LoadSequence sequence =
        new LoadSequence(server.engine, new ArrayDeque<>(List.of(() -> endless)));

    sequence.slice(failure -> calls.add("end"));
    server.pass(1);
    sequence.cancel();
    server.pass(10);

    assertThat(calls).containsExactly("step", "step", "cancel");
  }

  @Test
  void theEstimateOfAnUndecodedValueIncludesThePaddingOfItsStrings() throws IOException {
    byte[] dump = RdbBuilder.version(10).key(0, "k").string("value").end();
    RdbScanner scanner =
        new RdbScanner(RdbInput.of(new ByteArrayInputStream(dump), dump.length), length -> 1_000);

    assertThat(scanner.next()).extracting(RdbScanner.Key::memory).isEqualTo(1_001L);
  }
}
