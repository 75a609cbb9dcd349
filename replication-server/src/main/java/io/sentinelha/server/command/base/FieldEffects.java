package io.sentinelha.server.command.base;

import io.sentinelha.resp.ByteText;
import io.sentinelha.server.engine.DataCall;
import java.util.ArrayList;
import java.util.List;

/**
 * Propagates changes to the fields of the hash in argument 1, in the forms that Redis and Valkey
 * share: with absolute times, without conditions, and with FIELDS last.
 */
public final class FieldEffects {

  private FieldEffects() {}

  public static void propagateExpiry(DataCall call, long at, List<byte[]> names) {
    propagate(call, "HPEXPIREAT", List.of(at, "FIELDS", names.size()), names);
  }

  /** Propagates {@code command key options... fields...}. */
  public static void propagate(
      DataCall call, String command, List<?> options, List<byte[]> fields) {
    List<byte[]> arguments = new ArrayList<>(2 + options.size() + fields.size());
    arguments.add(ByteText.toBytes(command));
    arguments.add(call.args().bytes(1));
    options.forEach(option -> arguments.add(ByteText.toBytes(option.toString())));
    arguments.addAll(fields);
    call.propagate(arguments.toArray(byte[][]::new));
  }
}
