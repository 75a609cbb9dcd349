package io.sentinelha.server.lua;

/**
 * A Lua error, which {@code pcall} can catch. Its source position is added as the stack unwinds.
 */
public final class LuaError extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private transient Object value;
  private int level;
  private String origin = "";

  /** The message will be prefixed with the position in the running function. */
  public LuaError(String message) {
    this(message, 1);
  }

  /** As Lua's {@code error(value, level)}; level 0 adds no position. */
  public LuaError(Object value, int level) {
    super(null, null, false, false);
    this.value = value;
    this.level = level;
  }

  void unwindThrough(String chunk, int line) {
    if (origin.isEmpty()) {
      origin = chunk + ":" + line;
    }
    if (--level == 0 && LuaValues.text(value) != null) {
      value = chunk + ":" + line + ": " + LuaValues.text(value);
    }
  }

  public Object value() {
    return value;
  }

  /** Chunk and line where it was raised. */
  public String origin() {
    return origin;
  }

  @Override
  public String getMessage() {
    return LuaValues.show(value);
  }
}
