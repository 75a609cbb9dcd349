package io.sentinelha.server.command.stream;

import static io.sentinelha.server.command.base.CommandArguments.numberFrom;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.store.stream.StreamId;
import io.sentinelha.server.store.stream.StreamValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses and applies the options of XADD and XTRIM. */
final class StreamTrim {

  private static final byte[] EXACTLY = "=".getBytes(ISO_8859_1);
  private static final long MAX_LIMIT = 1_000_000;
  private static final long DEFAULT_LIMIT = 10_000;
  private static final long NODES_AT_ONCE = 100;

  private boolean approximate;
  private long length;

  /** Null unless the threshold is MINID. */
  private @Nullable StreamId minId;

  private long limit;
  private boolean limitGiven;
  boolean isIdempotent;
  boolean mayCreate = true;

  /** The index of the threshold argument; 0 if there is none. */
  private int bound;

  int idArgument;
  private ReferencePolicy policy = ReferencePolicy.KEEPREF;

  /** The index of the policy argument; 0 if there is none. */
  private int policyArgument;

  private StreamTrim() {}

  /** {@code add} is true for XADD, whose options end at the entry ID. */
  static StreamTrim parse(DataCall call, boolean add, long nodeEntries) {
    StreamTrim trim = new StreamTrim();
    Args args = call.args();
    int i = 2;
    for (; i < args.count(); i++) {
      boolean more = i + 1 < args.count();
      if (add && args.is(i, "*")) {
        break;
      } else if (args.is(i, "MAXLEN") && more) {
        i = trim.begin(args, i);
        trim.length = numberFrom(0, args, i, "ERR The MAXLEN argument must be >= 0.");
      } else if (args.is(i, "MINID") && more) {
        i = trim.begin(args, i);
        trim.minId = StreamIds.strict(args, i);
      } else if (args.is(i, "LIMIT") && more) {
        trim.limit = numberFrom(0, args, ++i, "ERR The LIMIT argument must be >= 0.");
        trim.limitGiven = true;
      } else if (add && args.is(i, "NOMKSTREAM")) {
        trim.mayCreate = false;
      } else if (trim.takesPolicy(args, i)) {
        trim.policyArgument = i;
      } else if (add && (args.is(i, "IDMP") || args.is(i, "IDMPAUTO"))) {
        StreamDeduplication.skip(call);
        trim.isIdempotent = true;
        i += args.is(i, "IDMP") ? 2 : 1;
      } else if (add) {
        if (!StreamIds.hasAutoSequence(args, i)) {
          StreamIds.strict(args, i);
        } else {
          StreamIds.time(args, i);
        }
        break;
      } else {
        throw CommandError.SYNTAX;
      }
    }
    trim.idArgument = i;
    trim.checkLimit(call, add, nodeEntries);
    return trim;
  }

  private boolean takesPolicy(Args args, int at) {
    ReferencePolicy named = ReferencePolicy.named(args, at);
    if (named == null || policyArgument > 0) {
      return false;
    }
    policy = named;
    return true;
  }

  private int begin(Args args, int at) {
    if (bound > 0) {
      throw CommandError.of(
          "ERR syntax error, MAXLEN and MINID options at the same time are not compatible");
    }
    int next = at + 1;
    boolean more = at + 2 < args.count();
    approximate = more && args.is(next, "~");
    bound = approximate || (more && args.is(next, "=")) ? next + 1 : next;
    return bound;
  }

  private void checkLimit(DataCall call, boolean add, long nodeEntries) {
    if (limit > 0 && bound == 0) {
      throw CommandError.of(
          "ERR syntax error, LIMIT cannot be used without specifying a trimming strategy");
    }
    if (!add && bound == 0) {
      throw CommandError.of("ERR syntax error, XTRIM must be called with a trimming strategy");
    }
    if (LinkRole.isReplaying(call.client())) {
      limit = 0; // Propagated commands trim exactly.
    } else if (limitGiven && !approximate) {
      throw CommandError.of("ERR syntax error, LIMIT cannot be used without the special ~ option");
    } else if (!limitGiven && approximate) {
      long usual = NODES_AT_ONCE * Math.min(nodeEntries, MAX_LIMIT);
      limit = usual <= 0 ? DEFAULT_LIMIT : Math.min(usual, MAX_LIMIT);
    }
  }

  /** Whether {@link #apply} propagates its own effects, because Redis 7.0 lacks the policy. */
  boolean propagatesEffects() {
    return policy != ReferencePolicy.KEEPREF;
  }

  /** Trims the stream; returns the number of entries removed. */
  long apply(DataCall call, StreamValue stream) {
    if (bound == 0) {
      return 0;
    }
    if (propagatesEffects()) {
      return new EntryRemover(call, stream, policy).trim(length, minId, limit);
    }
    return minId == null
        ? stream.trimToLength(length, approximate, limit)
        : stream.trimBefore(minId, approximate, limit);
  }

  /** Approximate trimming is not deterministic, and Redis 7.0 does not know KEEPREF. */
  boolean needsRewriting() {
    return approximate || policyArgument > 0;
  }

  /** Replaces an approximate threshold with the exact result, and removes KEEPREF. */
  void rewrite(List<Object> arguments, StreamValue stream) {
    if (approximate) {
      arguments.set(bound - 1, EXACTLY);
      arguments.set(bound, minId == null ? stream.size() : stream.firstNodeId());
    }
    if (policyArgument > 0) {
      arguments.remove(policyArgument);
    }
  }
}
