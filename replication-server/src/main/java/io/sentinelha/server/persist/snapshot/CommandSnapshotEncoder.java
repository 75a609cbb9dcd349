package io.sentinelha.server.persist.snapshot;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.HeapEntry;
import io.sentinelha.server.store.Items;
import java.io.IOException;
import java.util.List;

/** Encodes a snapshot as commands that recreate the data, for {@code aof-use-rdb-preamble no}. */
public record CommandSnapshotEncoder(CommandOutput out, List<byte[]> functions)
    implements SnapshotEncoder {

  @Override
  public void begin() throws IOException {
    for (byte[] source : functions) {
      out.write("FUNCTION", "LOAD", source);
    }
  }

  @Override
  public void database(int index) throws IOException {
    out.write("SELECT", index);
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
      out.write("PEXPIREAT", key, expireAt);
    }
  }

  private void string(Slice key, Slice text) throws IOException {
    if (text.length() <= CommandOutput.COMMAND_BYTES) {
      out.write("SET", key, text);
      return;
    }
    // The end comes first, so that the string is allocated once.
    for (int end = text.length(); end > 0; end -= CommandOutput.COMMAND_BYTES) {
      int start = Math.max(0, end - CommandOutput.COMMAND_BYTES);
      out.write("SETRANGE", key, start, new Slice(text.array(), text.start() + start, end - start));
    }
  }
}
