package io.sentinelha.server.lua;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The parser's symbol table for one Lua function: its locals and captured upvalues. */
final class Scope {

  private final @Nullable Scope outer;
  private final List<String> locals = new ArrayList<>();

  /** The captured variables of the enclosing function, in upvalue order. */
  final List<Variable> captured = new ArrayList<>();

  boolean hasVarargs;
  boolean usesVarargs;
  int slots;
  int loops;
  int deepest;

  Scope(@Nullable Scope outer) {
    this.outer = outer;
  }

  int size() {
    return locals.size();
  }

  /** Drops the locals of a block that has ended. */
  void shrinkTo(int size) {
    locals.subList(size, locals.size()).clear();
  }

  Variable.Local declare(String name) {
    locals.add(name);
    slots = Math.max(slots, locals.size());
    return local(locals.size() - 1);
  }

  /** Null for a global. */
  @Nullable Variable find(String name) {
    int slot = locals.lastIndexOf(name);
    if (slot >= 0) {
      return local(slot);
    }
    Variable around = outer == null ? null : outer.find(name);
    if (around == null) {
      return null;
    }
    if (!captured.contains(around)) {
      captured.add(around);
    }
    return new Variable.Upvalue(captured.indexOf(around), "upvalue '" + name + "'");
  }

  private Variable.Local local(int slot) {
    return new Variable.Local(slot, "local '" + locals.get(slot) + "'");
  }
}
