package io.sentinelha.server.persist.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.resp.QuotedWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
public record Manifest(
    @Nullable Part base,
    List<Part> history,
    List<Part> increments,
    long baseSequence,
    long incrementSequence) {

  public static final Manifest EMPTY = new Manifest(null, List.of(), List.of(), 0, 0);

  private static final int LONGEST = 1 << 20;

  /**
   * One file of the AOF.
   *
   * @param type b (base), h (history) or i (incremental)
   */
  public record Part(String name, long sequence, char type) {}

  /** Reads a manifest. Returns {@link #EMPTY} if the file does not exist. */
  public static Manifest read(Path file) throws IOException {
    try {
      if (Files.size(file) > LONGEST) {
        throw new IOException(file + ": too large for an AOF manifest");
      }
      return parse(file, Files.readAllBytes(file));
    } catch (NoSuchFileException e) {
      return EMPTY;
    }
  }

  private static Manifest parse(Path file, byte[] content) throws IOException {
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
      String place = file + ":" + number + ": ";
      if (end == content.length) {
        throw new IOException(place + "the last line is incomplete");
      }
      if (content[start] != '#') {
        Part part = part(place, content, start, end);
        switch (part.type()) {
          case 'b' -> {
            if (base != null) {
              throw new IOException(place + "more than one base file");
            }
            base = part;
            baseSequence = part.sequence();
          }
          case 'h' -> history.add(part);
          default -> {
            if (part.sequence() <= incrementSequence) {
              throw new IOException(place + "incremental files are out of sequence");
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
    return new Manifest(base, history, increments, baseSequence, incrementSequence);
  }

  private static Part part(String place, byte[] content, int start, int end) throws IOException {
    byte[][] words = QuotedWords.split(content, start, end);
    if (words == null || words.length < 6 || words.length % 2 != 0) {
      throw new IOException(place + "invalid AOF manifest format");
    }
    String name = "";
    long sequence = 0;
    char type = 0;
    for (int i = 0; i < words.length; i += 2) {
      String value = new String(words[i + 1], UTF_8);
      switch (new String(words[i], UTF_8)) {
        case "file" -> name = value;
        case "seq" -> sequence = sequence(value);
        case "type" -> type = value.length() == 1 ? value.charAt(0) : 0;
        default -> {} // Newer versions may add keys.
      }
    }
    if (name.isEmpty() || name.contains("/") || name.equals("..") || sequence <= 0) {
      throw new IOException(place + "missing or invalid file name or sequence number");
    }
    if (type != 'b' && type != 'h' && type != 'i') {
      throw new IOException(place + "unknown AOF file type");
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
    text.append("file ").append(QuotedWords.quoted(part.name()));
    text.append(" seq ").append(part.sequence());
    text.append(" type ").append(part.type()).append('\n');
  }

  public Manifest withIncrement(Part part) {
    List<Part> all = new ArrayList<>(increments);
    all.add(part);
    return new Manifest(base, history, List.copyOf(all), baseSequence, part.sequence());
  }

  /** The manifest after a rewrite: all earlier files except {@code kept} become history. */
  public Manifest withBase(Part newBase, List<Part> kept) {
    List<Part> old = new ArrayList<>(history);
    if (base != null) {
      old.add(new Part(base.name(), base.sequence(), 'h'));
    }
    for (Part part : increments) {
      if (!kept.contains(part)) {
        old.add(new Part(part.name(), part.sequence(), 'h'));
      }
    }
    return new Manifest(newBase, List.copyOf(old), kept, newBase.sequence(), incrementSequence);
  }

  public Manifest withoutHistory() {
    return new Manifest(base, List.of(), increments, baseSequence, incrementSequence);
  }

  /** Whether there is nothing to load. */
  public boolean isEmpty() {
    return base == null && increments.isEmpty();
  }
}
