package io.sentinelha.resp;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/**
 * Converts between arbitrary bytes and strings without loss, for example for passwords that are not
 * UTF-8. Valid UTF-8 is decoded normally. Every other byte becomes an unpaired surrogate from
 * U+DC80 to U+DCFF, which never occurs in real text.
 *
 * @see "PEP 383, which does the same for file names"
 */
public final class ByteText {

  private static final int BASE = 0xdc00;

  /** What the JDK decodes malformed bytes to. */
  private static final int REPLACEMENT = 0xfffd;

  private ByteText() {}

  public static String of(byte[] bytes) {
    String text = new String(bytes, StandardCharsets.UTF_8);
    return text.indexOf(REPLACEMENT) < 0 ? text : withEscapes(bytes);
  }

  private static String withEscapes(byte[] bytes) {
    CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder(); // Reports what is malformed.
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length); // A byte yields at most one character.
    CoderResult result = decoder.decode(in, out, true);
    while (result.isError()) {
      for (int i = 0; i < result.length(); i++) {
        out.put((char) (BASE + (in.get() & 0xff)));
      }
      result = decoder.decode(in, out, true);
    }
    return out.flip().toString();
  }

  /** The inverse of {@link #of}. */
  public static byte[] toBytes(String text) {
    if (isUtf8(text)) {
      return text.getBytes(StandardCharsets.UTF_8);
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length());
    text.codePoints()
        .forEach(c -> {
          if (isByte(c)) {
            bytes.write(c - BASE);
          } else {
            bytes.writeBytes(Character.toString(c).getBytes(StandardCharsets.UTF_8));
          }
        });
    return bytes.toByteArray();
  }

  /** Whether the text contains no escaped bytes. */
  public static boolean isUtf8(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (isByte(text.charAt(i))) { // Unless it is the second half of a surrogate pair.
        return text.codePoints().noneMatch(ByteText::isByte);
      }
    }
    return true;
  }

  private static boolean isByte(int codePoint) {
    return codePoint >= BASE + 0x80 && codePoint <= BASE + 0xff;
  }
}
