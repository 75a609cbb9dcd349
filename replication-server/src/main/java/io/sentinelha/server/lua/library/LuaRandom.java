package io.sentinelha.server.lua.library;

import static io.sentinelha.server.lua.LuaValues.results;

import io.sentinelha.server.lua.LuaError;

/** Implements {@code math.random}, with one sequence for all scripts and functions of a server. */
public final class LuaRandom {

  /** POSIX's rand48, so that a seed gives the numbers that it gives in Redis. */
  private long random = 0x1234ABCD330EL;

  Object seed(LuaArguments a) {
    random = ((long) a.number(1) << 16) | 0x330E;
    return results();
  }

  Object draw(LuaArguments a) {
    random = (random * 0x5DEECE66DL + 11) & ((1L << 48) - 1);
    double share = (double) ((random >>> 17) % Integer.MAX_VALUE) / Integer.MAX_VALUE;
    if (a.count() == 0) {
      return share;
    }
    LuaError.require(a.count() <= 2, "wrong number of arguments");
    int least = a.count() == 2 ? a.integer(1) : 1;
    int most = a.integer(a.count());
    a.require(least <= most, a.count(), "interval is empty");
    return Math.floor(share * (1.0 + most - least)) + least;
  }
}
