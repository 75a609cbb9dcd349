package io.sentinelha.resp.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads whole files, and refuses one that is too large before it takes any memory. A refusal is a
 * {@link FileSystemException} that names the file and the reason.
 */
public final class BoundedFiles {

  /** Ample for a bundle of all public authorities. */
  private static final int SMALL_BYTES = 4 << 20;

  private static final int MAX_ARRAY_BYTES = 2_000 << 20;

  private BoundedFiles() {}

  /** For a file that does not grow with the group, such as a key or a certificate. */
  public static byte[] bytes(Path file) throws IOException {
    return read(file, SMALL_BYTES, "");
  }

  /** As {@link #bytes}, with one character for each byte. */
  public static String latin1(Path file) throws IOException {
    return new String(bytes(file), ISO_8859_1);
  }

  /** As {@link #bytes}, for UTF-8. A byte order mark is dropped. */
  public static String text(Path file) throws IOException {
    return decode(bytes(file), file.toString());
  }

  /** As {@link #text(Path)}, for a stream with this name. */
  public static String text(InputStream in, String name) throws IOException {
    return decode(read(in, name, SMALL_BYTES, ""), name);
  }

  /**
   * For a file that grows with what a process keeps in its heap.
   *
   * @param divisor how many times its size the heap must have
   */
  public static byte[] withinHeap(Path file, int divisor) throws IOException {
    long share = ((Runtime.getRuntime().maxMemory() / divisor) >> 20) << 20;
    int limit = (int) Math.min(MAX_ARRAY_BYTES, Math.max(SMALL_BYTES + (1 << 20), share));
    return read(file, limit, ", or raise -Xmx");
  }

  private static byte[] read(Path file, int limit, String remedy) throws IOException {
    if (Files.size(file) > limit) {
      throw tooLarge(file.toString(), limit, remedy);
    }
    try (InputStream in = Files.newInputStream(file)) { // A pipe or a device has no size.
      return read(in, file.toString(), limit, remedy);
    }
  }

  private static byte[] read(InputStream in, String name, int limit, String remedy)
      throws IOException {
    byte[] content = in.readNBytes(limit + 1);
    if (content.length > limit) {
      throw tooLarge(name, limit, remedy);
    }
    return content;
  }

  private static IOException tooLarge(String name, int limit, String remedy) {
    return new FileSystemException(
        name,
        null,
        "it is larger than %d MiB: check that this is the right file%s"
            .formatted(limit >> 20, remedy));
  }

  private static String decode(byte[] content, String name) throws IOException {
    try {
      String text = UTF_8.newDecoder().decode(ByteBuffer.wrap(content)).toString();
      return text.startsWith("\uFEFF") ? text.substring(1) : text;
    } catch (CharacterCodingException e) {
      throw new FileSystemException(
          name, null, "it is not UTF-8, but perhaps UTF-16 or Latin-1: save it as UTF-8");
    }
  }
}
