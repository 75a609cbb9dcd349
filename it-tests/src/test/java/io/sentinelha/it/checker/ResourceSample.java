package io.sentinelha.it.checker;

import io.sentinelha.it.CheckedCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a JVM holds after a full garbage collection. */
record ResourceSample(long pid, long heapKib, long objects, long threads, long descriptors) {

  private static final Pattern HISTOGRAM_ROW =
      Pattern.compile("(?m)^ *\\d+: +(\\d+) +(\\d+) +(\\S+)");

  /** Measures a JVM, and saves its class histogram, which shows what has grown. */
  static ResourceSample take(long pid, Path histogramFile) throws IOException {
    Path jdk = Path.of(System.getProperty("java.home"));
    String histogram =
        CheckedCommand.run(
            jdk,
            jdk.resolve("bin/jcmd").toString(),
            "-J-Xint",
            "-J-XX:+UseSerialGC",
            Long.toString(pid),
            "GC.class_histogram");
    Files.writeString(histogramFile, histogram);
    return parse(pid, histogram, count(pid, "task"), count(pid, "fd"));
  }

  /** Omits the filler objects with which a collector covers the gaps that it leaves. */
  static ResourceSample parse(long pid, String histogram, long threads, long descriptors)
      throws IOException {
    long objects = 0;
    long bytes = 0;
    Matcher row = HISTOGRAM_ROW.matcher(histogram);
    while (row.find()) {
      if (!row.group(3).contains("jdk.internal.vm.Filler")) {
        objects += Long.parseLong(row.group(1));
        bytes += Long.parseLong(row.group(2));
      }
    }
    if (objects == 0) {
      throw new IOException("jcmd printed no class histogram: " + histogram.strip());
    }
    return new ResourceSample(pid, bytes / 1024, objects, threads, descriptors);
  }

  private static long count(long pid, String directory) throws IOException {
    try (Stream<Path> entries = Files.list(Path.of("/proc", Long.toString(pid), directory))) {
      return entries.count();
    }
  }

  String describe() {
    return "%d KiB of heap, %d objects, %d threads, %d file descriptors"
        .formatted(heapKib, objects, threads, descriptors);
  }
}
