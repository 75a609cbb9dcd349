package io.sentinelha.quorum.standby;

import io.sentinelha.quorum.view.Position;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The named numbers in which state files and messages carry what a supervisor remembers. Only their
 * codecs, such as {@link StandbyMarks}, know the names.
 *
 * @param values the oldest first. A name has letters, digits and at least one underscore, which no
 *     replication ID has. A number is not negative
 */
public record Marks(Map<String, Long> values) {

  public static final Marks NONE = new Marks(Map.of());

  private static final Pattern VALID = Pattern.compile("\\p{Alnum}*_\\w*:\\d{1,18}");

  public Marks {
    values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
  }

  public OptionalLong get(String name) {
    Long value = values.get(name);
    return value == null ? OptionalLong.empty() : OptionalLong.of(value);
  }

  /** Throws for a mark that could not be read back from the state file. */
  public Marks with(String name, long value) {
    if (!isValid(name, value)) {
      throw new IllegalArgumentException("not a valid mark: " + name + ":" + value);
    }
    Map<String, Long> all = new LinkedHashMap<>(values);
    all.put(name, value);
    return new Marks(all);
  }

  public static boolean isValid(String name, long value) {
    return VALID.matcher(name + ":" + value).matches();
  }

  /** The rest of each name that begins like this. */
  public Stream<String> namesAfter(String prefix) {
    return values.keySet().stream()
        .filter(name -> name.startsWith(prefix))
        .map(name -> name.substring(prefix.length()));
  }

  /** As entries of a list that also has replication IDs. */
  public List<Position> entries() {
    return values.entrySet().stream().map(e -> new Position(e.getKey(), e.getValue())).toList();
  }

  /** The marks in such a list. */
  public static Marks among(List<Position> entries) {
    Map<String, Long> values = new LinkedHashMap<>();
    entries.stream().filter(Marks::isMark).forEach(e -> values.put(e.history(), e.offset()));
    return new Marks(values);
  }

  public static boolean isMark(Position entry) {
    return entry.history().contains("_");
  }

  /** Parses the output of {@link #toString}; empty for anything else. */
  public static Optional<Marks> parse(String text) {
    return StandbyData.parse(text).map(Marks::among);
  }

  @Override
  public String toString() {
    return StandbyData.format(entries());
  }
}
