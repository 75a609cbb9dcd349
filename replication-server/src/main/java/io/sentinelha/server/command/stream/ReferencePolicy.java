package io.sentinelha.server.command.stream;

import io.sentinelha.resp.Args;
import io.sentinelha.server.command.base.CommandArguments;
import org.jspecify.annotations.Nullable;

/** How a deletion treats stream entries that consumer groups still refer to. */
enum ReferencePolicy {
  /** Deletes the entry and leaves it pending, as Redis 7.0 does. */
  KEEPREF,
  /** Deletes the entry, also from all pending entries lists. */
  DELREF,
  /** Deletes the entry only if all groups have read and acknowledged it. */
  ACKED;

  private static final ReferencePolicy[] ALL = values();

  /** The policy that an argument names, or null. */
  static @Nullable ReferencePolicy named(Args args, int index) {
    return CommandArguments.named(args, index, ALL);
  }
}
