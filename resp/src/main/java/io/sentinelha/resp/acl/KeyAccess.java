package io.sentinelha.resp.acl;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.spec.KeySpec;
import java.util.List;

/** Whether a command reads or writes the values of its keys. An existence check does neither. */
record KeyAccess(boolean reads, boolean writes) {

  static KeyAccess of(Command command, KeySpec spec, Args args) {
    List<String> flags = spec.flags(command.name(), args);
    boolean writes =
        flags.contains("insert") || flags.contains("delete") || flags.contains("update");
    return new KeyAccess(flags.contains("access"), writes);
  }
}
