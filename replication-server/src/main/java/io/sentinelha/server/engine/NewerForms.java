package io.sentinelha.server.engine;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.sentinelha.resp.Args;

/** Newer servers pass some old commands on in words that are not known here. */
final class NewerForms {

  private static final int FIRST_FIELD = 5;

  private NewerForms() {}

  /** What a master or its file says, in the words of Redis 7.0 if there are any. */
  static Args plain(Args args) {
    return isIncrementOfAField(args)
        ? Args.of(
            "HSET".getBytes(US_ASCII),
            args.bytes(1),
            args.bytes(FIRST_FIELD),
            args.bytes(FIRST_FIELD + 1))
        : args;
  }

  /** Redis 8 sends HINCRBYFLOAT so that the field keeps its time to live. None has one here. */
  private static boolean isIncrementOfAField(Args args) {
    return args.count() == FIRST_FIELD + 2
        && args.is(0, "HSETEX")
        && args.is(2, "KEEPTTL")
        && args.is(3, "FIELDS");
  }
}
