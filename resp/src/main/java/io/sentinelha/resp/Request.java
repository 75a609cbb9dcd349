package io.sentinelha.resp;

import java.util.Objects;
import java.util.OptionalLong;

/** An immutable request: a list of binary arguments, of which argument 0 is the command name. */
public final class Request {

  private final Args args;

  private Request(Args args) {
    this.args = args;
  }

  /** Creates a request from arguments in UTF-8. */
  public static Request of(String... arguments) {
    return new Request(Args.of(arguments));
  }

  /** Creates a request from copies of the arguments. */
  public static Request of(byte[]... arguments) {
    return new Request(Args.of(arguments));
  }

  /** The number of arguments, the command's name included; at least 1. */
  public int argc() {
    return args.count();
  }

  /** The length of an argument in bytes. */
  public int length(int index) {
    return args.length(index);
  }

  /** A copy of an argument. */
  public byte[] bytes(int index) {
    return args.bytes(index);
  }

  /** A copy of an argument, as a value. */
  public Bytes value(int index) {
    return Bytes.adopt(bytes(index));
  }

  /** A copy of the first bytes of an argument, all of them if it is no longer than {@code most}. */
  public byte[] prefix(int index, int most) {
    return new Slice(args.buffer(), args.start(index), Math.min(length(index), most)).toArray();
  }

  /** An argument read as UTF-8; what is not UTF-8 becomes U+FFFD. */
  public String text(int index) {
    return args.text(index);
  }

  /**
   * Whether an argument equals {@code word}, ignoring ASCII case. Allocates nothing.
   *
   * @param word of ASCII characters only, in any case
   */
  public boolean is(int index, String word) {
    return args.is(index, word);
  }

  /**
   * An argument as a signed 64-bit number, exactly as strict as Redis: an optional minus and digits
   * without leading zeros, nothing else.
   *
   * @return empty when it is not such a number
   */
  public OptionalLong integer(int index) {
    return args.integer(index);
  }

  /** A hash of an argument that ignores ASCII case, for command lookup. */
  public int foldedHash(int index) {
    int hash = 0;
    for (int i = 0; i < length(index); i++) {
      hash = 31 * hash + Args.fold(args.buffer()[args.start(index) + i]);
    }
    return hash;
  }

  /** The value of {@link #foldedHash(int)} for an argument equal to this ASCII string. */
  public static int foldedHash(String word) {
    int hash = 0;
    for (int i = 0; i < word.length(); i++) {
      hash = 31 * hash + Args.fold(word.charAt(i));
    }
    return hash;
  }

  /** A copy with its own buffer, which any thread may keep. */
  public Request copy() {
    return tail(0);
  }

  /**
   * As {@link #copy()}, without the first arguments: the request inside a request, as {@code ping}
   * is inside {@code COMMAND GETKEYS ping}.
   *
   * @param first index of the argument that becomes argument 0; less than {@link #argc()}
   */
  public Request tail(int first) {
    return new Request(args.from(Objects.checkIndex(first, argc())));
  }
}
