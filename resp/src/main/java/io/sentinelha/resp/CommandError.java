package io.sentinelha.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * An error reply, thrown by a command handler. Nothing is rolled back, so handlers throw it before
 * they change anything. It has no stack trace because it is an ordinary reply.
 */
public final class CommandError extends RuntimeException {

  public static final CommandError SYNTAX = of("ERR syntax error");
  public static final CommandError WRONG_TYPE =
      of("WRONGTYPE Operation against a key holding the wrong kind of value");
  public static final CommandError NOT_AN_INTEGER =
      of("ERR value is not an integer or out of range");
  public static final CommandError NOT_A_FLOAT = of("ERR value is not a valid float");
  public static final CommandError OUT_OF_RANGE = of("ERR index out of range");
  public static final CommandError NO_SUCH_KEY = of("ERR no such key");
  public static final CommandError TOO_LONG =
      of("ERR string exceeds maximum allowed size (proto-max-bulk-len)");
  public static final CommandError HEAP_EXHAUSTED =
      of(
          "OOM too much at once for the free JVM heap: send smaller requests, or give the server more memory");

  private static final long serialVersionUID = 1L;

  /** Whether the text is Latin-1, because it quotes raw bytes from the client. */
  private final boolean latin;

  private CommandError(String text, boolean latin) {
    super(text, null, false, false);
    this.latin = latin;
  }

  /**
   * Creates an error reply.
   *
   * @param text starts with the error code, as in {@code ERR syntax error}
   */
  public static CommandError of(String text) {
    return new CommandError(text, false);
  }

  /** As {@link #of}, for a Latin-1 text that quotes raw bytes from the client. */
  public static CommandError latin(String text) {
    return new CommandError(text, true);
  }

  /** The error text, without the leading minus. */
  public String text() {
    return String.valueOf(getMessage());
  }

  public byte[] bytes() {
    return text().getBytes(latin ? ISO_8859_1 : UTF_8);
  }
}
