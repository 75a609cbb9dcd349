package io.sentinelha.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Objects;
import java.util.OptionalLong;

/**
 * The arguments of one request, as offsets into the receive buffer. Argument 0 is the command name.
 * The instance is reused after the command has run; take a {@link #copy} to keep it.
 */
public final class Args {

  private static final int INITIAL_CAPACITY = 8;
  private static final int MAX_RETAINED_CAPACITY = 256;
  private static final byte[] NONE = new byte[0];

  private byte[] buffer = NONE;

  /** Start and length, alternating. */
  private int[] offsets = new int[2 * INITIAL_CAPACITY];

  private int count;

  /** The range of the request in the buffer, if it arrived as canonically encoded RESP. */
  private int rawStart;

  private int rawEnd;

  /** Encodes the arguments into a request with its own buffer. */
  public static Args of(byte[]... arguments) {
    RequestEncoder encoder = new RequestEncoder();
    encoder.array(arguments.length);
    Args args = new Args();
    for (byte[] argument : arguments) {
      encoder.bulk(argument, 0, argument.length);
      args.add(encoder.length() - 2 - argument.length, argument.length);
    }
    args.bind(encoder.array(), 0, encoder.length());
    return args;
  }

  /** Encodes the arguments, in UTF-8, into a request with its own buffer. */
  public static Args of(String... arguments) {
    return of(Arrays.stream(arguments).map(a -> a.getBytes(UTF_8)).toArray(byte[][]::new));
  }

  /** The number of arguments, the command's name included. */
  public int count() {
    return count;
  }

  /** The array that all arguments are in; see {@link #start} and {@link #length}. */
  public byte[] buffer() {
    return buffer;
  }

  public int start(int index) {
    return offsets[2 * Objects.checkIndex(index, count)];
  }

  public int length(int index) {
    return offsets[2 * Objects.checkIndex(index, count) + 1];
  }

  /** A view of an argument, without copying. */
  public Slice slice(int index) {
    return new Slice(buffer, start(index), length(index));
  }

  /** A copy of an argument. */
  public byte[] bytes(int index) {
    int start = start(index);
    return Arrays.copyOfRange(buffer, start, start + length(index));
  }

  public Bytes value(int index) {
    return Bytes.of(bytes(index));
  }

  /** An argument for an error message: one character per byte, cut at the first NUL as in Redis. */
  public String forErrorMessage(int index) {
    String text = latin(index);
    int end = text.indexOf(0);
    return end < 0 ? text : text.substring(0, end);
  }

  /** An argument with one character per byte. */
  public String latin(int index) {
    return new String(buffer, start(index), length(index), ISO_8859_1);
  }

  /** An argument read as UTF-8; what is not UTF-8 becomes U+FFFD. */
  public String text(int index) {
    return new String(buffer, start(index), length(index), UTF_8);
  }

  /**
   * Whether an argument equals {@code word}, ignoring ASCII case.
   *
   * @param word of ASCII characters only
   */
  public boolean is(int index, String word) {
    int length = length(index);
    if (length != word.length()) {
      return false;
    }
    int start = start(index);
    for (int i = 0; i < length; i++) {
      if (fold(buffer[start + i]) != fold(word.charAt(i))) {
        return false;
      }
    }
    return true;
  }

  /** Parses an argument as a 64-bit integer, or throws Redis's usual error. */
  public long number(int index) {
    return Numbers.parse(buffer, start(index), length(index), CommandError.NOT_AN_INTEGER);
  }

  /** An argument as a 64-bit number; empty if it is anything else. */
  public OptionalLong integer(int index) {
    return Numbers.isNumber(buffer, start(index), length(index))
        ? OptionalLong.of(number(index))
        : OptionalLong.empty();
  }

  /** As {@link #number(int)}, with a custom error. */
  public long number(int index, CommandError error) {
    return Numbers.parse(buffer, start(index), length(index), error);
  }

  /** Appends the request as a RESP array of bulk strings. */
  public void encode(RequestEncoder into) {
    if (rawEnd > rawStart) {
      into.raw(buffer, rawStart, rawEnd - rawStart);
      return;
    }
    into.array(count);
    for (int i = 0; i < count; i++) {
      into.bulk(buffer, start(i), length(i));
    }
  }

  /** The offset of the canonically encoded request in {@link #buffer}, or -1 if there is none. */
  public int rawStart() {
    return rawEnd > rawStart ? rawStart : -1;
  }

  public int rawEnd() {
    return rawEnd;
  }

  /** A copy that stays valid after the command has run. */
  public Args copy() {
    return from(0);
  }

  /** As {@link #copy()}, without the first arguments. */
  public Args from(int first) {
    byte[][] all = new byte[count - first][];
    for (int i = first; i < count; i++) {
      all[i - first] = bytes(i);
    }
    return of(all);
  }

  /** The total length of all arguments in bytes. */
  public long size() {
    long size = 0;
    for (int i = 0; i < count; i++) {
      size += length(i);
    }
    return size;
  }

  void clear() {
    count = 0;
    rawStart = 0;
    rawEnd = 0;
    if (offsets.length > 2 * MAX_RETAINED_CAPACITY) {
      offsets = new int[2 * INITIAL_CAPACITY];
    }
  }

  void add(int start, int length) {
    int at = 2 * count;
    if (at == offsets.length) {
      offsets = Arrays.copyOf(offsets, 2 * offsets.length);
    }
    offsets[at] = start;
    offsets[at + 1] = length;
    count++;
  }

  /**
   * Sets the buffer that the offsets refer to.
   *
   * @param from start of the encoded request, or {@code to} if its encoding is not canonical
   */
  void bind(byte[] array, int from, int to) {
    buffer = array;
    rawStart = from;
    rawEnd = to;
  }

  void unbind() {
    buffer = NONE;
  }

  /** Converts offsets that are relative to the start of the request into buffer offsets. */
  void shift(int by) {
    for (int i = 0; i < 2 * count; i += 2) {
      offsets[i] += by;
    }
  }

  /** Converts an ASCII letter to lower case. */
  static int fold(int character) {
    return character >= 'A' && character <= 'Z' ? character + ('a' - 'A') : character;
  }
}
