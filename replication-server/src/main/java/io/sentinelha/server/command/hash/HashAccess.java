package io.sentinelha.server.command.hash;

import io.sentinelha.resp.Args;
import io.sentinelha.server.command.base.CollectionCommandSupport;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.store.collection.ElementView;
import io.sentinelha.server.store.collection.HashValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Looks up hashes and fields for commands. A read only hides expired fields. A write first removes
 * the expired fields that it names, because replicas and the AOF apply it without a clock.
 */
final class HashAccess {

  private HashAccess() {}

  /** The time up to which fields count as expired for this command. */
  static long expiryTime(DataCall call) {
    return call.engine().keys().fieldExpiryTime();
  }

  /** The value of the field that an argument names. */
  static @Nullable ElementView find(DataCall call, @Nullable HashValue hash, int name) {
    Args args = call.args();
    ElementView found = new ElementView();
    return hash != null
            && hash.get(args.buffer(), args.start(name), args.length(name), found)
            && !isExpired(call, hash, name)
        ? found
        : null;
  }

  private static boolean isExpired(DataCall call, HashValue hash, int name) {
    Args args = call.args();
    return hash.hasExpiringFields()
        && hash.isExpired(args.buffer(), args.start(name), args.length(name), expiryTime(call));
  }

  static void replyValue(DataCall call, @Nullable HashValue hash, int name) {
    ElementView found = find(call, hash, name);
    if (found != null) {
      CollectionCommandSupport.writeElement(call.reply(), found);
    } else {
      call.reply().nil();
    }
  }

  static @Nullable HashValue write(DataCall call, FieldArguments fields) {
    return write(call.limitedTo(fields.count()), fields.first(), fields.end(), fields.step());
  }

  /** Looks up the hash to change the fields in every {@code step}-th argument of a range. */
  static @Nullable HashValue write(DataCall call, int first, int end, int step) {
    HashValue hash = call.write(1, HashValue.class);
    return hash != null && hash.hasExpiringFields()
        ? withoutExpired(call, hash, first, end, step)
        : hash;
  }

  private static @Nullable HashValue withoutExpired(
      DataCall call, HashValue hash, int first, int end, int step) {
    List<byte[]> expired = new ArrayList<>();
    for (int i = first; i < end; i += step) {
      if (isExpired(call, hash, i)) {
        hash.remove(call.args().slice(i));
        expired.add(call.args().bytes(i));
      }
    }
    if (!expired.isEmpty()) {
      call.engine().keys().fieldsExpired(call.db(), call.args().bytes(1), hash, expired);
    }
    return hash.size() == 0 ? null : hash;
  }
}
