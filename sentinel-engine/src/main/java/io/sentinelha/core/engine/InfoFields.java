package io.sentinelha.core.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@code name:value} lines of an INFO reply. Most of its hundreds of fields are never
 * read, so it keeps only their positions. Copying them into a map took a third of a scrape.
 */
final class InfoFields {

  private static final int BUCKETS = 256;

  /** Positions in the text, and the previous field of the same bucket. */
  private record Field(int start, int colon, int end, @Nullable Field previous) {}

  private final String text;
  private final List<Field> inOrder = new ArrayList<>(BUCKETS);
  private final @Nullable Field[] lastInBucket = new Field[BUCKETS];
  private final List<String> headings = new ArrayList<>();

  /** The first character of each field, in order. */
  private final String initials;

  /** Skips malformed lines. */
  InfoFields(String text) {
    this.text = text;
    // Without the optimizing compiler, an array is faster to scan than a string.
    char[] chars = text.toCharArray();
    StringBuilder found = new StringBuilder(BUCKETS);
    int start = 0;
    while (start < chars.length) {
      start = addLine(chars, start, found) + 1;
    }
    this.initials = found.toString();
  }

  /** Returns the end of the line. */
  private int addLine(char[] chars, int start, StringBuilder foundInitials) {
    int colon = -1;
    int end = start;
    for (; end < chars.length; end++) {
      char c = chars[end];
      if (c == '\r' || c == '\n') {
        break;
      }
      if (c == ':' && colon < 0) {
        colon = end;
      }
    }
    if (colon > start) {
      int bucket = bucket(text, start, colon);
      Field field = new Field(start, colon, end, lastInBucket[bucket]);
      lastInBucket[bucket] = field;
      inOrder.add(field);
      foundInitials.append(text.charAt(start));
    } else if (chars[start] == '#') {
      headings.add(text.substring(start, end));
    }
    return end;
  }

  /** A name's length and last character tell it from nearly all others. */
  private static int bucket(String in, int start, int end) {
    return Math.floorMod(31 * (end - start) + in.charAt(end - 1), BUCKETS);
  }

  boolean hasHeading(String line) {
    return headings.contains(line);
  }

  /** The value of the last field of this name, which must not be empty. */
  Optional<String> find(String name) {
    for (Field f = lastInBucket[bucket(name, 0, name.length())]; f != null; f = f.previous) {
      if (f.colon - f.start == name.length() && text.startsWith(name, f.start)) {
        return Optional.of(value(f));
      }
    }
    return Optional.empty();
  }

  /** Passes on the name and value of each field whose name has this prefix, in order. */
  void forEach(String prefix, BiConsumer<String, String> action) {
    char first = prefix.charAt(0);
    for (int i = initials.indexOf(first); i >= 0; i = initials.indexOf(first, i + 1)) {
      Field field = inOrder.get(i);
      if (text.startsWith(prefix, field.start)) {
        action.accept(text.substring(field.start, field.colon), value(field));
      }
    }
  }

  private String value(Field field) {
    return text.substring(field.colon + 1, field.end);
  }
}
