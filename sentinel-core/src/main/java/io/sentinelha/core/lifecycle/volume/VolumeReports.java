package io.sentinelha.core.lifecycle.volume;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The recent reports of one group's pods. Each pod repeats its report every few seconds.
 *
 * @param groupId see {@link GroupIdentity}; absent until the master's pod has reported
 */
public record VolumeReports(List<Entry> entries, Optional<String> groupId) {

  public static final VolumeReports NONE = new VolumeReports(List.of(), Optional.empty());

  private static final long VALID_MILLIS = 20_000;

  record Entry(VolumeReport report, long firstAt, long lastAt) {}

  VolumeReports with(VolumeReport report, long now) {
    List<Entry> kept = new ArrayList<>(entries);
    kept.removeIf(entry -> now - entry.lastAt > VALID_MILLIS);
    long firstAt = new VolumeReports(kept, groupId).firstAt(report.pod(), now);
    kept.removeIf(entry -> entry.report.pod().equals(report.pod()));
    kept.add(new Entry(report, firstAt, now));
    kept.sort(Comparator.comparingInt(entry -> entry.report.pod().ordinal()));
    return new VolumeReports(List.copyOf(kept), groupId);
  }

  long firstAt(PodName pod, long otherwise) {
    return entries.stream()
        .filter(entry -> entry.report.pod().equals(pod))
        .mapToLong(Entry::firstAt)
        .findAny()
        .orElse(otherwise);
  }

  List<VolumeReport> of(List<PodName> pods) {
    return entries.stream().map(Entry::report).filter(r -> pods.contains(r.pod())).toList();
  }
}
