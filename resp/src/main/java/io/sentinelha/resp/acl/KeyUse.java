package io.sentinelha.resp.acl;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.spec.KeySpec;
import java.util.List;

/** What a request does to the content of its keys; looking whether one is there is neither. */
record KeyUse(boolean reads, boolean writes) {

  static KeyUse of(Command command, KeySpec spec, Args args) {
    List<String> flags = spec.flags(command.name(), args);
    boolean writes =
        flags.contains("insert") || flags.contains("delete") || flags.contains("update");
    return new KeyUse(flags.contains("access"), writes);
  }
}
