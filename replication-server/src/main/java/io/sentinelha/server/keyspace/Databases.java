package io.sentinelha.server.keyspace;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.server.CommandRegistry;
import io.sentinelha.server.store.Keyspace;
import io.sentinelha.server.store.SipHash;
import io.sentinelha.server.store.arena.PagePool;
import io.sentinelha.server.store.collection.EncodingLimits;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The server's numbered databases and its function libraries. Empty until {@link #open}. */
public final class Databases implements Iterable<Database> {

  private final PagePool pages;
  private final EncodingLimits forms;
  private final SipHash hash;
  private final LongSetting count = LongSetting.of("databases", 16, 1, Integer.MAX_VALUE);

  private final FunctionSources libraries = new FunctionSources();
  private List<Database> served = List.of();

  public Databases(
      PagePool pages, EncodingLimits forms, RandomGenerator random, CommandRegistry registry) {
    this.pages = pages;
    this.forms = forms;
    this.hash = SipHash.seeded(random);
    registry.setting(count.fixed());
  }

  /** Creates the databases. Call after the configuration has been read. */
  public void open() {
    served = createDetached();
  }

  /** Creates a separate set of empty databases that clients do not see. */
  public List<Database> createDetached() {
    List<Database> fresh = new ArrayList<>();
    for (int i = 0; i < count.value(); i++) {
      fresh.add(new Database(i, () -> new Keyspace(hash, pages, forms)));
    }
    return List.copyOf(fresh);
  }

  /** Function libraries are part of the dataset but belong to no database. */
  public FunctionSources libraries() {
    return libraries;
  }

  public List<Database> all() {
    return served;
  }

  public int size() {
    return served.size();
  }

  public Database get(int index) {
    return served.get(index);
  }

  /** Returns the database for a client-supplied index, or throws a {@link CommandError}. */
  public Database require(long index) {
    if (index < 0 || index >= served.size()) {
      throw CommandError.of("ERR DB index is out of range");
    }
    return served.get((int) index);
  }

  public Stream<Database> stream() {
    return served.stream();
  }

  @Override
  public Iterator<Database> iterator() {
    return served.iterator();
  }

  /** The number of keys in all databases. */
  public long keyCount() {
    return stream().mapToLong(db -> db.keys().size()).sum();
  }
}
