package io.sentinelha.server.engine;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.sentinelha.resp.Args;

/** Translates commands that newer Redis versions propagate into their Redis 7.0 equivalents. */
final class NewerCommandTranslator {

  private static final int FIRST_FIELD = 5;

  private NewerCommandTranslator() {}

  /** Returns the Redis 7.0 equivalent of a replicated or logged command, or the command itself. */
  static Args translate(Args args) {
    return isIncrementOfAField(args)
        ? Args.of(
            "HSET".getBytes(US_ASCII),
            args.bytes(1),
            args.bytes(FIRST_FIELD),
            args.bytes(FIRST_FIELD + 1))
        : args;
  }

  /** Redis 8 propagates HINCRBYFLOAT as HSETEX KEEPTTL. Hash fields have no TTL here. */
  private static boolean isIncrementOfAField(Args args) {
    return args.count() == FIRST_FIELD + 2
        && args.is(0, "HSETEX")
        && args.is(2, "KEEPTTL")
        && args.is(3, "FIELDS");
  }
}
