package io.sentinelha.server.command.hash;

import static io.sentinelha.server.keyspace.NotificationClass.HASH;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.command.base.CollectionCommandSupport;
import io.sentinelha.server.command.base.ExpiryTimes;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.collection.HashValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies one kind of change to fields of a hash, then publishes it for those that it affected. */
final class FieldChange {

  private final DataCall call;
  private final @Nullable HashValue hash;
  private final long expireAt;
  private final boolean deletes;
  private final List<byte[]> affected = new ArrayList<>();

  private FieldChange(DataCall call, @Nullable HashValue hash, long expireAt, boolean deletes) {
    this.call = call;
    this.hash = hash;
    this.expireAt = expireAt;
    this.deletes = deletes;
  }

  /** Sets an expiry time. {@link Items#NEVER} removes it, and a past time deletes the fields. */
  static FieldChange expiry(DataCall call, @Nullable HashValue hash, long at) {
    return new FieldChange(
        call, hash, at, at != Items.NEVER && ExpiryTimes.deletesImmediately(call, at));
  }

  static FieldChange deletion(DataCall call, @Nullable HashValue hash) {
    return new FieldChange(call, hash, Items.NEVER, true);
  }

  boolean deletes() {
    return deletes;
  }

  /** Returns whether the field was affected. */
  boolean apply(Slice name) {
    if (hash == null || !hash.has(name)) {
      return false;
    }
    if (deletes) {
      hash.remove(name);
    } else if (expireAt != Items.NEVER) {
      hash.expireAt(name, expireAt);
    } else if (!hash.persist(name)) {
      return false;
    }
    affected.add(name.toArray());
    return true;
  }

  /**
   * Notifies clients, propagates the change in the form that Redis and Valkey share (absolute
   * times, no conditions, FIELDS last), and deletes the hash if it is empty.
   */
  void publish() {
    if (hash == null || affected.isEmpty()) {
      return;
    }
    Slice key = call.args().slice(1);
    if (deletes) {
      call.changed(1, HASH, "hdel", affected.size());
      call.propagate("HDEL", key, affected);
      CollectionCommandSupport.removeIfEmpty(call, 1, hash);
    } else if (expireAt == Items.NEVER) {
      call.changed(1, HASH, "hpersist", affected.size());
      call.propagate("HPERSIST", key, "FIELDS", affected.size(), affected);
    } else {
      call.changed(1, HASH, "hexpire", affected.size());
      call.propagate("HPEXPIREAT", key, expireAt, "FIELDS", affected.size(), affected);
    }
  }
}
