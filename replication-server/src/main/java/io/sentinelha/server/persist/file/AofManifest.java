package io.sentinelha.server.persist.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.resp.QuotedTokens;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The manifest of a multi-part AOF, in Redis's format with one line per file.
 *
 * @param base the snapshot that the AOF starts with; null if there is none yet
 * @param history obsolete files that may be deleted
 * @param increments the command logs, in order
 * @param baseSequence the highest sequence number used for a base
 * @param incrementSequence the highest sequence number used for an increment
 */
public record AofManifest(
    @Nullable Part base,
    List<Part> history,
    List<Part> increments,
    long baseSequence,
    long incrementSequence) {

  public static final AofManifest EMPTY = new AofManifest(null, List.of(), List.of(), 0, 0);

  private static final int MAX_BYTES = 1 << 20;

  /**
   * One file of the AOF.
   *
   * @param type b (base), h (history) or i (incremental)
   */
  public record Part(String name, long sequence, char type) {}

  /** Reads a manifest. Returns {@link #EMPTY} if the file does not exist. */
  public static AofManifest read(Path file) throws IOException {
    try {
      if (Files.size(file) > MAX_BYTES) {
        throw new IOException(file + ": too large for an AOF manifest");
      }
      return parse(file, Files.readAllBytes(file));
    } catch (NoSuchFileException e) {
      return EMPTY;
    }
  }

  private static AofManifest parse(Path file, byte[] content) throws IOException {
    Part base = null;
    List<Part> history = new ArrayList<>();
    List<Part> increments = new ArrayList<>();
    long baseSequence = 0;
    long incrementSequence = 0;
    int number = 0;
    int start = 0;
    while (start < content.length) {
      int end = start;
      while (end < content.length && content[end] != '\n') {
        end++;
      }
      number++;
      String location = file + ":" + number + ": ";
      if (end == content.length) {
        throw new IOException(location + "the last line is incomplete");
      }
      if (content[start] != '#') {
        Part part = part(location, content, start, end);
        switch (part.type()) {
          case 'b' -> {
            if (base != null) {
              throw new IOException(location + "more than one base file");
            }
            base = part;
            baseSequence = part.sequence();
          }
          case 'h' -> history.add(part);
          default -> {
            if (part.sequence() <= incrementSequence) {
              throw new IOException(location + "incremental files are out of sequence");
            }
            increments.add(part);
            incrementSequence = part.sequence();
          }
        }
      }
      start = end + 1;
    }
    if (number == 0) {
      throw new IOException(file + ": found an empty AOF manifest");
    }
    return new AofManifest(base, history, increments, baseSequence, incrementSequence);
  }

  private static Part part(String location, byte[] content, int start, int end) throws IOException {
    byte[][] tokens = QuotedTokens.split(content, start, end);
    if (tokens == null || tokens.length < 6 || tokens.length % 2 != 0) {
      throw new IOException(location + "invalid AOF manifest format");
    }
    String name = "";
    long sequence = 0;
    char type = 0;
    for (int i = 0; i < tokens.length; i += 2) {
      String value = new String(tokens[i + 1], UTF_8);
      switch (new String(tokens[i], UTF_8)) {
        case "file" -> name = value;
        case "seq" -> sequence = sequence(value);
        case "type" -> type = value.length() == 1 ? value.charAt(0) : 0;
        default -> {} // Newer versions may add keys.
      }
    }
    if (name.isEmpty() || name.contains("/") || name.equals("..") || sequence <= 0) {
      throw new IOException(location + "missing or invalid file name or sequence number");
    }
    if (type != 'b' && type != 'h' && type != 'i') {
      throw new IOException(location + "unknown AOF file type");
    }
    return new Part(name, sequence, type);
  }

  private static long sequence(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  /** The content of the manifest file. */
  public byte[] bytes() {
    StringBuilder text = new StringBuilder();
    if (base != null) {
      append(text, base);
    }
    history.forEach(part -> append(text, part));
    increments.forEach(part -> append(text, part));
    return text.toString().getBytes(UTF_8);
  }

  private static void append(StringBuilder text, Part part) {
    text.append("file ").append(QuotedTokens.quoted(part.name()));
    text.append(" seq ").append(part.sequence());
    text.append(" type ").append(part.type()).append('\n');
  }

  public AofManifest withIncrement(Part part) {
    List<Part> all = new ArrayList<>(increments);
    all.add(part);
    return new AofManifest(base, history, List.copyOf(all), baseSequence, part.sequence());
  }

  /** The manifest after a rewrite: all earlier files except {@code kept} become history. */
  public AofManifest withBase(Part newBase, List<Part> kept) {
    List<Part> old = new ArrayList<>(history);
    if (base != null) {
      old.add(new Part(base.name(), base.sequence(), 'h'));
    }
    for (Part part : increments) {
      if (!kept.contains(part)) {
        old.add(new Part(part.name(), part.sequence(), 'h'));
      }
    }
    return new AofManifest(newBase, List.copyOf(old), kept, newBase.sequence(), incrementSequence);
  }

  public AofManifest withoutHistory() {
    return new AofManifest(base, List.of(), increments, baseSequence, incrementSequence);
  }

  /** The files to load, in order. */
  public List<Part> parts() {
    return Stream.concat(Stream.ofNullable(base), increments.stream()).toList();
  }

  /** Whether there is nothing to load. */
  public boolean isEmpty() {
    return base == null && increments.isEmpty();
  }
}
