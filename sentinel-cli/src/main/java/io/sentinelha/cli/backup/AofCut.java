package io.sentinelha.cli.backup;

import io.sentinelha.cli.client.CommandFailedException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Ends the copy of an append-only directory before a mistake. */
sealed interface AofCut {
  /** Before the last FLUSHALL or FLUSHDB. */
  record LastFlush() implements AofCut {}

  /** Before the first write of this second. */
  record Time(Instant at) implements AofCut {}

  /** Reads the value of {@code --before}. */
  final class Converter implements ITypeConverter<AofCut> {
    @Override
    public AofCut convert(String text) {
      try {
        return text.equalsIgnoreCase("flush")
            ? new LastFlush()
            : new Time(OffsetDateTime.parse(text).toInstant().truncatedTo(ChronoUnit.SECONDS));
      } catch (DateTimeParseException e) {
        throw new TypeConversionException(
            "give 'flush', or a time with its zone, such as 2027-01-31T14:05:00Z");
      }
    }
  }

  /**
   * Shortens the files, and describes where they end now.
   *
   * @param increments the files of commands, in order
   */
  default String apply(List<Path> increments) throws IOException {
    AofMarks marks = AofMarks.of(increments, this instanceof Time time ? time.at : Instant.MAX);
    String reach =
        marks
            .firstTime
            .map(first -> "the files reach back to " + first)
            .orElse("the files have no times");
    Optional<AofMarks.Mark> end =
        this instanceof Time time ? at(time.at, marks, reach) : marks.lastFlush;
    if (end.isEmpty() && this instanceof LastFlush) {
      throw refusal("there is no FLUSHALL or FLUSHDB since the last rewrite, and " + reach);
    }
    if (end.isEmpty()) {
      return "no write is that late; " + reach;
    }
    for (int i = end.get().file(); i < increments.size(); i++) {
      try (FileChannel file = FileChannel.open(increments.get(i), StandardOpenOption.WRITE)) {
        file.truncate(i == end.get().file() ? end.get().offset() : 0);
      }
    }
    return "stopping before " + end.get().what() + "; " + reach;
  }

  private static Optional<AofMarks.Mark> at(Instant time, AofMarks marks, String reach) {
    if (marks.firstTime.isEmpty()) {
      throw refusal(reach + ", because the server had no 'aof-timestamp-enabled yes'");
    }
    if (time.isBefore(marks.firstTime.get())) {
      throw refusal(reach + " only, because of a rewrite");
    }
    return marks.firstLate;
  }

  private static CommandFailedException refusal(String why) {
    return new CommandFailedException(
        "nothing was changed: " + why + ". Try the files of another server, or a backup");
  }
}
