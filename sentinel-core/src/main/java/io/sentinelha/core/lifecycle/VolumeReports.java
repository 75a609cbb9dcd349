package io.sentinelha.core.lifecycle;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The recent reports of one group's pods. Each pod repeats its report every few seconds. */
public record VolumeReports(List<Entry> entries) {

  public static final VolumeReports NONE = new VolumeReports(List.of());

  private static final long VALID_MILLIS = 20_000;

  record Entry(VolumeReport report, long firstAt, long lastAt) {}

  VolumeReports with(VolumeReport report, long now) {
    List<Entry> kept = new ArrayList<>(entries);
    kept.removeIf(entry -> now - entry.lastAt > VALID_MILLIS);
    long firstAt = new VolumeReports(kept).firstAt(report.pod(), now);
    kept.removeIf(entry -> entry.report.pod().equals(report.pod()));
    kept.add(new Entry(report, firstAt, now));
    kept.sort(Comparator.comparingInt(entry -> entry.report.pod().ordinal()));
    return new VolumeReports(List.copyOf(kept));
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
