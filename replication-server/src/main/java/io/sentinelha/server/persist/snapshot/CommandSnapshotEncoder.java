package io.sentinelha.server.persist.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Numbers;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.rdb.RdbOutput;
import io.sentinelha.server.store.HeapEntry;
import io.sentinelha.server.store.Items;
import java.io.IOException;
import java.util.List;

/** Encodes a snapshot as commands that recreate the data, for {@code aof-use-rdb-preamble no}. */
public final class CommandSnapshotEncoder implements SnapshotEncoder {

  private static final byte[] FUNCTION = "FUNCTION".getBytes(ISO_8859_1);
  private static final byte[] LOAD = "LOAD".getBytes(ISO_8859_1);
  private static final byte[] SELECT = "SELECT".getBytes(ISO_8859_1);
  private static final byte[] SET = "SET".getBytes(ISO_8859_1);
  private static final byte[] SETRANGE = "SETRANGE".getBytes(ISO_8859_1);
  private static final byte[] EXPIRE = "PEXPIREAT".getBytes(ISO_8859_1);

  private final List<byte[]> functions;
  private final CommandOutput out;

  public CommandSnapshotEncoder(RdbOutput.Sink sink, List<byte[]> functions) {
    this.out = new CommandOutput(sink);
    this.functions = functions;
  }

  @Override
  public void begin() throws IOException {
    for (byte[] source : functions) {
      out.array(3).bulk(FUNCTION).bulk(LOAD).bulk(source);
    }
  }

  @Override
  public void database(int index) throws IOException {
    out.array(2).bulk(SELECT).bulk(Numbers.text(index));
  }

  @Override
  public void item(Object item) throws IOException {
    Slice key = Items.keySlice(item);
    if (Items.isString(item)) {
      string(key, Items.text(item));
    } else {
      new CollectionAofEncoder(out, key).write(((HeapEntry) item).value());
    }
    long expireAt = Items.expireAt(item);
    if (expireAt != Items.NEVER) {
      out.array(3).bulk(EXPIRE);
      out.bulk(key.array(), key.start(), key.length()).bulk(Numbers.text(expireAt));
    }
  }

  private void string(Slice key, Slice text) throws IOException {
    if (text.length() <= CommandOutput.COMMAND_BYTES) {
      out.array(3).bulk(SET).bulk(key.array(), key.start(), key.length());
      out.bulk(text.array(), text.start(), text.length());
      return;
    }
    // The end comes first, so that the string is allocated once.
    for (int end = text.length(); end > 0; end -= CommandOutput.COMMAND_BYTES) {
      int start = Math.max(0, end - CommandOutput.COMMAND_BYTES);
      out.array(4).bulk(SETRANGE).bulk(key.array(), key.start(), key.length());
      out.bulk(Numbers.text(start)).bulk(text.array(), text.start() + start, end - start);
    }
  }

  @Override
  public void end() {}
}
