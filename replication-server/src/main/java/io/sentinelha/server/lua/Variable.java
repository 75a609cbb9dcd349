package io.sentinelha.server.lua;

import java.util.List;

/** A Lua local variable or upvalue, resolved to its slot at parse time. */
interface Variable extends Expression {

  /** Holds a variable that closures share. */
  final class Cell {
    Object value;

    Cell(Object value) {
      this.value = value;
    }
  }

  Cell cell(Frame frame);

  void set(Frame frame, Object value);

  /** Its slot holds the value itself, until a closure captures it. */
  record Local(int slot, String name) implements Variable {

    /** Makes new variables, which earlier closures do not see. */
    static void declare(Frame frame, List<Local> locals, Object[] values) {
      for (int i = 0; i < locals.size(); i++) {
        frame.slots[locals.get(i).slot] = LuaValues.at(values, i);
      }
    }

    @Override
    public Object value(Frame frame) {
      Object held = frame.slots[slot];
      return held instanceof Cell cell ? cell.value : held;
    }

    @Override
    public Cell cell(Frame frame) {
      Cell cell = frame.slots[slot] instanceof Cell shared ? shared : new Cell(frame.slots[slot]);
      frame.slots[slot] = cell;
      return cell;
    }

    @Override
    public void set(Frame frame, Object value) {
      if (frame.slots[slot] instanceof Cell cell) {
        cell.value = value;
      } else {
        frame.slots[slot] = value;
      }
    }
  }

  record Upvalue(int index, String name) implements Variable {
    @Override
    public Object value(Frame frame) {
      return cell(frame).value;
    }

    @Override
    public Cell cell(Frame frame) {
      return frame.upvalues[index];
    }

    @Override
    public void set(Frame frame, Object value) {
      cell(frame).value = value;
    }
  }
}
