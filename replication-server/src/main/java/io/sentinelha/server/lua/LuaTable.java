package io.sentinelha.server.lua;

import static io.sentinelha.server.lua.LuaValues.NIL;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A Lua table: an array part for the keys from 1 up, and a hash part in insertion order. */
public final class LuaTable {

  static final int BYTES_PER_FIELD = 64;
  private static final int LONG_ARRAY = 1 << 16;

  /** An entry of the hash part. One set to nil stays until the table grows, for {@code next}. */
  private static final class Field {
    final Object key;
    Object value;
    @Nullable Field next;

    Field(Object key, Object value) {
      this.key = key;
      this.value = value;
    }
  }

  private Object[] array;
  private int size;
  private Map<Object, Field> fields = Map.of();
  private @Nullable Field first;
  private @Nullable Field last;
  private int cleared;
  private @Nullable LuaTable metatable;
  private boolean isReadOnly;

  public LuaTable() {
    this(LuaValues.NONE);
  }

  /** Takes ownership of the array. */
  public LuaTable(Object[] items) {
    array = items;
    size = items.length;
  }

  public static LuaTable of(String key, Object value) {
    return new LuaTable().set(key, value);
  }

  public Object at(int index) {
    return index >= 1 && index <= size ? array[index - 1] : get((double) index);
  }

  public Object get(Object key) {
    int index = index(key);
    if (index >= 1 && index <= size) {
      return array[index - 1];
    }
    Field field = fields.get(normal(key));
    return field == null ? NIL : field.value;
  }

  public void setAt(int index, Object value) {
    set((double) index, value);
  }

  public LuaTable set(Object key, Object value) {
    requireWritable(1);
    if (key == NIL || (key instanceof Double number && number.isNaN())) {
      throw new LuaError("table index is " + (key == NIL ? "nil" : "NaN"));
    }
    int index = index(key);
    if (index >= 1 && index <= size) {
      array[index - 1] = value;
    } else if (index == size + 1 && value != NIL && !hasShedArray()) {
      append(value);
    } else {
      setField(normal(key), value);
    }
    return this;
  }

  /** Moves a mostly empty array part, as a queue leaves it, to the hash part instead of growing. */
  private boolean hasShedArray() {
    if (size < array.length
        || size < LONG_ARRAY
        || array[0] != NIL
        || Arrays.stream(array).filter(item -> item != NIL).count() > size / 16) {
      return false;
    }
    for (int i = 0; i < size; i++) {
      setField(i + 1.0, array[i]);
    }
    array = LuaValues.NONE;
    size = 0;
    return true;
  }

  /** Also moves the consecutive keys that follow from the hash part to the array. */
  private void append(Object value) {
    for (Object next = value; next != NIL; next = at(size + 1)) {
      if (size == array.length) {
        ScriptHeapGuard.reserve(2L * Long.BYTES * size);
        array = Arrays.copyOf(array, Math.max(4, 2 * size));
      }
      array[size++] = next;
      setField((double) size, NIL);
    }
  }

  private void setField(Object key, Object value) {
    Field field = fields.get(key);
    if (field != null) {
      cleared += (value == NIL ? 1 : 0) - (field.value == NIL ? 1 : 0);
      field.value = value;
    } else if (value != NIL) {
      if (cleared >= fields.size() - cleared) {
        compact();
      }
      if (Integer.bitCount(fields.size()) == 1) {
        ScriptHeapGuard.reserve((long) BYTES_PER_FIELD * fields.size());
      }
      link(new Field(key, value));
    }
  }

  private void compact() {
    Field old = first;
    fields = new HashMap<>();
    first = null;
    last = null;
    cleared = 0;
    for (; old != null; old = old.next) {
      if (old.value != NIL) {
        link(new Field(old.key, old.value));
      }
    }
  }

  private void link(Field field) {
    fields.put(field.key, field);
    if (last == null) {
      first = field;
    } else {
      last.next = field;
    }
    last = field;
  }

  private static int index(Object key) {
    return key instanceof Double number && number == number.intValue() ? number.intValue() : -1;
  }

  /** Minus zero is the same key as zero. */
  private static Object normal(Object key) {
    return index(key) == 0 ? 0.0 : key;
  }

  /** Lua's {@code #}: an index whose value is not nil while the next one is. */
  public int length() {
    if (size == 0 || array[size - 1] != NIL) {
      return size;
    }
    int present = 0;
    int absent = size;
    while (absent - present > 1) {
      int middle = (present + absent) >>> 1;
      if (array[middle - 1] == NIL) {
        absent = middle;
      } else {
        present = middle;
      }
    }
    return present;
  }

  /** The key and value after this key, or nil alone at the end. */
  public Object[] next(Object key) {
    int index = index(key);
    Field field = first;
    if (key == NIL || (index >= 1 && index <= size)) {
      for (int i = Math.max(0, index); i < size; i++) {
        if (array[i] != NIL) {
          return LuaValues.results(i + 1.0, array[i]);
        }
      }
    } else {
      Field before = fields.get(normal(key));
      if (before == null) {
        throw new LuaError("invalid key to 'next'", 0);
      }
      field = before.next;
    }
    while (field != null && field.value == NIL) {
      field = field.next;
    }
    return field == null ? LuaValues.results(NIL) : LuaValues.results(field.key, field.value);
  }

  /** Streams the keys lazily in the order of {@link #next}, to avoid allocating a list. */
  public Stream<Object> keys() {
    return Stream.iterate(next(NIL)[0], key -> key != NIL, key -> next(key)[0]);
  }

  public @Nullable LuaTable metatable() {
    return metatable;
  }

  public void metatable(@Nullable LuaTable other) {
    requireWritable(0);
    metatable = other;
  }

  /**
   * Makes this table and all reachable ones read-only, so that scripts cannot affect each other.
   */
  public void freeze() {
    if (!isReadOnly) {
      isReadOnly = true;
      for (Object key : keys().toList()) {
        if (get(key) instanceof LuaTable inner) {
          inner.freeze();
        }
      }
      if (metatable != null) {
        metatable.freeze();
      }
    }
  }

  /** Lets the server set a field even in a read-only table. */
  public void force(String name, Object value) {
    setField(name, value);
  }

  private void requireWritable(int level) {
    if (isReadOnly) {
      throw new LuaError("Attempt to modify a readonly table", level);
    }
  }
}
