package io.sentinelha.server.command.hash;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.DataCall;

/**
 * The position of the list after {@code FIELDS numfields} in a request.
 *
 * @param step 2 if a value follows each field, otherwise 1
 */
record FieldArguments(int first, int count, int step) {

  private static final CommandError NOT_POSITIVE =
      CommandError.of("ERR Number of fields must be a positive integer");

  /** Parses {@code key FIELDS numfields field...}, for a command without options. */
  static FieldArguments afterKey(DataCall call) {
    Args args = call.args();
    // Valkey accepts, and propagates, any word in place of FIELDS.
    if (!args.is(2, "FIELDS") && !LinkRole.isReplaying(call.client())) {
      throw CommandError.of(
          "ERR Mandatory argument FIELDS is missing or not at the right position");
    }
    if (CommandArguments.atLeast(1, args, 3, NOT_POSITIVE) != args.count() - 4L) {
      throw CommandError.of("ERR The `numfields` parameter must match the number of arguments");
    }
    return new FieldArguments(4, args.count() - 4, 1);
  }

  /** The index of the first argument after the list. */
  int end() {
    return first + count * step;
  }
}
