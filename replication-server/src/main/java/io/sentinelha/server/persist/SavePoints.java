package io.sentinelha.server.persist;

import io.sentinelha.resp.config.Setting;
import java.util.ArrayList;
import java.util.List;

/**
 * The {@code save} directive: the thresholds of time and changes that trigger a background save.
 * The first line in a configuration file replaces the defaults; an empty value removes all points.
 */
final class SavePoints extends Setting {

  /**
   * Triggers a save once both the time and the number of changes since the last save are reached.
   */
  record Point(long seconds, long changes) {}

  private List<Point> points =
      List.of(new Point(3600, 1), new Point(300, 100), new Point(60, 10_000));
  private boolean isDefault = true;

  SavePoints() {
    super("save");
  }

  List<Point> points() {
    return points;
  }

  @Override
  public boolean takes(int words) {
    return words == 1 || words % 2 == 0;
  }

  @Override
  public String get() {
    return String.join(" ", points.stream().map(p -> p.seconds() + " " + p.changes()).toList());
  }

  /** One line per point, because Redis 6 ignores several points inside one quoted value. */
  @Override
  public List<String> lines() {
    return points.isEmpty()
        ? super.lines()
        : points.stream().map(p -> name() + " " + p.seconds() + " " + p.changes()).toList();
  }

  @Override
  protected void parse(String text) {
    points = read(text);
    isDefault = false;
  }

  @Override
  protected void setWords(List<String> words) {
    List<Point> more = read(String.join(" ", words));
    List<Point> all = new ArrayList<>(isDefault || more.isEmpty() ? List.of() : points);
    all.addAll(more);
    points = List.copyOf(all);
    isDefault = false;
  }

  private static List<Point> read(String text) {
    String[] words = text.isBlank() ? new String[0] : text.strip().split(" +");
    if (words.length % 2 != 0) {
      throw new IllegalArgumentException("Invalid save parameters");
    }
    List<Point> all = new ArrayList<>();
    for (int i = 0; i < words.length; i += 2) {
      all.add(point(words[i], words[i + 1]));
    }
    return List.copyOf(all);
  }

  private static Point point(String seconds, String changes) {
    try {
      Point point = new Point(Long.parseLong(seconds), Long.parseLong(changes));
      if (point.seconds() >= 1 && point.changes() >= 0) {
        return point;
      }
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("Invalid save parameters", e);
    }
    throw new IllegalArgumentException("Invalid save parameters");
  }
}
