package io.sentinelha.server.script;

import io.sentinelha.server.lua.LuaFunction;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A compiled EVAL script or function, with its flags.
 *
 * @param name a script's SHA-1, or the name of a function
 * @param declaresFlags whether it declares flags; otherwise each command is checked when called
 */
record CompiledScript(String name, LuaFunction body, Set<Flag> flags, boolean declaresFlags) {

  enum Flag {
    NO_WRITES,
    ALLOW_OOM,
    ALLOW_STALE,
    NO_CLUSTER,
    ALLOW_CROSS_SLOT_KEYS;

    String flagName() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Optional<Flag> of(String flagName) {
      return Stream.of(values())
          .filter(flag -> flag.flagName().equalsIgnoreCase(flagName))
          .findFirst();
    }
  }

  boolean has(Flag flag) {
    return flags.contains(flag);
  }
}
