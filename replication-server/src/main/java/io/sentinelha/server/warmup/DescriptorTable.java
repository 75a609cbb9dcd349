package io.sentinelha.server.warmup;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Grows the process's table of file descriptors ahead of need. Linux doubles it on demand, and in a
 * process with several threads each doubling stalls an accept for about 10 ms. It never shrinks.
 */
final class DescriptorTable {

  private static final int DESCRIPTORS = 2_048;

  /** Below this limit, the real clients might lack the descriptors that are briefly taken. */
  private static final long AMPLE_LIMIT = 8 * DESCRIPTORS;

  private static final Path LIMITS = Path.of("/proc/self/limits");
  private static final Pattern SOFT_LIMIT = Pattern.compile("Max open files +(\\d+)");

  private DescriptorTable() {}

  static void grow() throws IOException {
    if (!Files.isReadable(LIMITS) || !isAmple(Files.readString(LIMITS))) {
      return;
    }
    List<FileChannel> open = new ArrayList<>();
    try {
      while (open.size() < DESCRIPTORS) {
        open.add(FileChannel.open(Path.of("/dev/null")));
      }
    } finally {
      for (FileChannel channel : open) {
        channel.close();
      }
    }
  }

  static boolean isAmple(String limits) {
    Matcher limit = SOFT_LIMIT.matcher(limits);
    return limit.find() && Long.parseLong(limit.group(1)) >= AMPLE_LIMIT;
  }
}
