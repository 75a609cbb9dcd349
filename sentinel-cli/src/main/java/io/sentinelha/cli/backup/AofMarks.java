package io.sentinelha.cli.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The places in the commands of an append-only directory at which an {@link AofCut} may end it. */
final class AofMarks {
  /**
   * A place between two commands, and outside of any transaction.
   *
   * @param what follows it
   */
  record Mark(int file, long offset, String what) {}

  private static final Pattern TIME = Pattern.compile("#TS:(\\d{1,12})");
  private static final Pattern COUNT = Pattern.compile("[*$](\\d{1,12})");
  private static final int MAX_LINE = 1024;
  private static final int MAX_NAME = "FLUSHALL".length();

  Optional<Instant> firstTime = Optional.empty();
  Optional<Mark> lastFlush = Optional.empty();

  /** Before the first write at or after the given time. */
  Optional<Mark> firstLate = Optional.empty();

  private final Instant late;
  private Optional<Instant> time = Optional.empty();
  private long offset;

  private AofMarks(Instant late) {
    this.late = late;
  }

  /** It stops at an incomplete or damaged command, which the server that loads the file reports. */
  static AofMarks of(List<Path> files, Instant late) throws IOException {
    AofMarks marks = new AofMarks(late);
    for (int i = 0; i < files.size(); i++) {
      try (InputStream in = new BufferedInputStream(Files.newInputStream(files.get(i)), 1 << 16)) {
        marks.scan(i, in);
      } catch (EOFException e) {
        // The file ends here.
      }
    }
    return marks;
  }

  private void scan(int file, InputStream in) throws IOException {
    offset = 0;
    long start = 0;
    boolean isInTransaction = false;
    while (true) {
      start = isInTransaction ? start : offset;
      String line = line(in);
      if (line.startsWith("#")) {
        onAnnotation(line, file, start);
        continue;
      }
      String name = command(count(line), in);
      if (name.equals("FLUSHALL") || name.equals("FLUSHDB")) {
        lastFlush =
            Optional.of(
                new Mark(file, start, "the " + name + time.map(at -> " of " + at).orElse("")));
      }
      isInTransaction = name.equals("MULTI") || (isInTransaction && !name.equals("EXEC"));
    }
  }

  private void onAnnotation(String line, int file, long start) {
    Matcher stamp = TIME.matcher(line);
    if (stamp.matches()) {
      Instant at = Instant.ofEpochSecond(Long.parseLong(stamp.group(1)));
      time = Optional.of(at);
      firstTime = firstTime.or(() -> time);
      if (firstLate.isEmpty() && !at.isBefore(late)) {
        firstLate = Optional.of(new Mark(file, start, "the writes of " + at));
      }
    }
  }

  /** Skips a command, and returns its name unless that is too long to be of interest. */
  private String command(long arguments, InputStream in) throws IOException {
    String name = "";
    for (long i = 0; i < arguments; i++) {
      long length = count(line(in));
      int read = i == 0 && length <= MAX_NAME ? (int) length : 0;
      if (read > 0) {
        name = new String(in.readNBytes(read), ISO_8859_1).toUpperCase(Locale.ROOT);
      }
      in.skipNBytes(length - read + 2);
      offset += length + 2;
    }
    return name;
  }

  private static long count(String line) throws EOFException {
    Matcher count = COUNT.matcher(line);
    if (!count.matches()) {
      throw new EOFException();
    }
    return Long.parseLong(count.group(1));
  }

  private String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next; (next = in.read()) != '\n'; line.append((char) next)) {
      if (next < 0 || line.length() > MAX_LINE) {
        throw new EOFException();
      }
    }
    offset += line.length() + 1;
    return line.toString().stripTrailing();
  }
}
