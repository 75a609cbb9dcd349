package io.sentinelha.server.lua;

/**
 * A Lua error, which {@code pcall} can catch. Its source position is added as the stack unwinds.
 */
public final class LuaError extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private static final int MAX_TEXT_LENGTH = 256 << 10;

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

  /**
   * A value as text for an error message. It is cut short, because a message is copied several
   * times on its way to the client, and reporting an error must not run out of memory.
   */
  public static String abbreviate(Object value) {
    String text = LuaValues.show(value);
    return text.length() <= MAX_TEXT_LENGTH ? text : text.substring(0, MAX_TEXT_LENGTH) + "...";
  }

  /** Raises an error at the position in the running function unless the condition holds. */
  public static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new LuaError(otherwise);
    }
  }

  void unwindThrough(String chunk, int line) {
    if (origin.isEmpty()) {
      origin = chunk + ":" + line;
    }
    if (--level == 0 && LuaValues.text(value) != null) {
      String text = abbreviate(value);
      ScriptHeapGuard.reserve(
          2L * text.length()); // A script can keep every message that it catches.
      value = chunk + ":" + line + ": " + text;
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
    return abbreviate(value);
  }
}
