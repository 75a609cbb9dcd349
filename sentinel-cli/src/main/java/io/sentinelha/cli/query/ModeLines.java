package io.sentinelha.cli.query;

import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.core.status.RoughDuration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The first lines of {@code status}: the role and the lag of each group that is not a primary, and
 * the links that replicate from a group.
 */
final class ModeLines {

  private static final int MAX_LINES = 10;
  private static final long EXACT_MILLIS = 10_000;

  private ModeLines() {}

  /** Groups without a known lag come first, and then those with the most. */
  static List<String> of(List<GroupStatus> groups) {
    List<GroupStatus> others =
        groups.stream()
            .filter(group -> !group.isPrimary())
            .sorted(
                Comparator.comparingLong(
                        (GroupStatus group) -> -group.standby().lagMillis().orElse(Long.MAX_VALUE))
                    .thenComparing(GroupStatus::name))
            .toList();
    List<String> lines =
        new ArrayList<>(others.stream().limit(MAX_LINES).map(ModeLines::line).toList());
    if (others.size() > MAX_LINES) {
      lines.add("... and " + (others.size() - MAX_LINES) + " more that are not primaries");
    }
    List<String> links =
        groups.stream()
            .flatMap(group -> group.links().stream().map(link -> line(group, link)))
            .sorted()
            .toList();
    links.stream().limit(MAX_LINES).forEach(lines::add);
    if (links.size() > MAX_LINES) {
      lines.add("... and " + (links.size() - MAX_LINES) + " more links");
    }
    return lines;
  }

  private static String line(GroupStatus group, GroupStatus.Link link) {
    return "%s has a standby: its link at %s %s from %s"
        .formatted(
            group.name(),
            link.host(),
            link.syncing() ? "receives a snapshot" : "replicates",
            link.node());
  }

  private static String line(GroupStatus group) {
    if (group.role().equals("stopped")) {
      return group.name() + " is a stopped source: it serves reads, and refuses writes";
    }
    GroupStatus.Standby standby = group.standby();
    String start =
        group.name()
            + " is a standby"
            + (standby.source().isEmpty() ? "" : " of " + standby.source());
    if (group.role().equals("seeding")) {
      return start + ", before the end of its first sync";
    }
    return start
        + standby.lagMillis().map(lag -> ", " + time(lag) + " behind").orElse(", lag unknown")
        + (standby.linked() ? "" : "; its link is down");
  }

  private static String time(long millis) {
    return millis < EXACT_MILLIS
        ? millis / 1_000 + "." + millis % 1_000 / 100 + " s"
        : RoughDuration.of(millis);
  }
}
