package io.sentinelha.it.checker;

import static java.util.stream.Collectors.joining;

import java.util.Arrays;
import java.util.List;

/**
 * Decides whether a process has grown, by comparing the medians of the second and the last quarter
 * of its samples. The first quarter is the warm-up, in which classes are loaded and pools fill.
 */
record ResourceTrend(String process, List<ResourceSample> samples) {

  static final int MIN_SAMPLES = 4;

  private enum Resource {
    /** Netty's pool takes chunks for each new buffer size, up to about a megabyte in one fault. */
    HEAP("KiB of heap", 2048),
    /** Shows leaks that are too small for that. The allowance covers the failover history. */
    OBJECTS("objects", 5000),
    THREADS("threads", 2),
    DESCRIPTORS("file descriptors", 4);

    private final String unit;
    private final long allowance;

    Resource(String unit, long allowance) {
      this.unit = unit;
      this.allowance = allowance;
    }

    long of(ResourceSample sample) {
      return switch (this) {
        case HEAP -> sample.heapKib();
        case OBJECTS -> sample.objects();
        case THREADS -> sample.threads();
        case DESCRIPTORS -> sample.descriptors();
      };
    }
  }

  List<String> violations() {
    if (samples.size() < MIN_SAMPLES) {
      return List.of("growth was not checked: " + summary());
    }
    if (samples.stream().map(ResourceSample::pid).distinct().count() > 1) {
      return List.of("growth was not checked: " + process + " was restarted");
    }
    return Arrays.stream(Resource.values())
        .filter(resource -> median(resource, 4) - median(resource, 2) > resource.allowance)
        .map(resource ->
            "growth: %s went from %s; at most %d more are allowed"
                .formatted(process, change(resource), resource.allowance))
        .toList();
  }

  String summary() {
    return process
        + ", "
        + samples.size()
        + " samples: "
        + (samples.size() < MIN_SAMPLES
            ? MIN_SAMPLES + " are needed"
            : Arrays.stream(Resource.values()).map(this::change).collect(joining(", ")));
  }

  private String change(Resource resource) {
    return median(resource, 2) + " to " + median(resource, 4) + " " + resource.unit;
  }

  private long median(Resource resource, int quarter) {
    long[] values =
        samples.subList(samples.size() * (quarter - 1) / 4, samples.size() * quarter / 4).stream()
            .mapToLong(resource::of)
            .sorted()
            .toArray();
    return values[values.length / 2];
  }
}
