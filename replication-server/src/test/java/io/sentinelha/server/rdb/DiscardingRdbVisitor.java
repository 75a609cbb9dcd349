package io.sentinelha.server.rdb;

/** An RDB visitor that discards everything. */
public final class DiscardingRdbVisitor implements RdbVisitor {
  @Override
  public void aux(String name, byte[] value) {}

  @Override
  public void database(long index) {}

  @Override
  public void sizes(long keys) {}

  @Override
  public void function(byte[] source) {}

  @Override
  public void item(Object item, long idleSeconds, int frequency) {}

  @Override
  public void empty(byte[] key) {}
}
