package io.sentinelha.server.command.base;

import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.Glob;
import io.sentinelha.server.engine.Call;
import io.sentinelha.server.store.collection.Text;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** HSCAN, SSCAN and ZSCAN, but for what they go through. */
public final class ElementScan {

  private static final ScanOptions NONE = new ScanOptions(null, 10, null);

  private final Call call;
  private final long cursor;
  private final List<byte[]> told = new ArrayList<>();
  private final Growth growth;
  private ScanOptions options = NONE;

  /** Goes some steps on. */
  @FunctionalInterface
  public interface Walk {
    /** Returns where to go on. */
    long walk(long from, long most);
  }

  private ElementScan(Call call) {
    this.call = call;
    this.growth = new Growth(call);
    this.cursor = ScanOptions.cursor(call.args(), 2);
  }

  /** Reads the cursor, as Redis does before it looks at the key. */
  public static ElementScan of(Call call) {
    return new ElementScan(call);
  }

  /** Reads the options. */
  public void parse() {
    options = ScanOptions.parse(call.args(), 3, false);
  }

  public boolean wants(Text element) {
    @Nullable Glob glob = options.glob();
    return glob == null || glob.matches(Bytes.of(element.toArray()));
  }

  public void add(Text element) {
    add(element.toArray());
  }

  public void add(byte[] element) {
    growth.keeps(element.length);
    told.add(element);
  }

  public void tellNothing() {
    call.reply().array(2).bulk(0).array(0);
  }

  public void run(Walk walk) {
    long next = walk.walk(cursor & 0xffffffffL, options.count());
    call.reply().array(2).bulk(next).array(told.size());
    told.forEach(element -> call.reply().bulk(element));
  }
}
