package io.sentinelha.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.server.observe.HostUsage;
import io.sentinelha.server.observe.HostUsage.CpuTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads memory and CPU usage from Linux's /proc. Returns zeros on other systems. */
final class ProcHostUsage implements Supplier<HostUsage> {
  private static final Pattern BLANKS = Pattern.compile("\\s+");
  private static final long PAGE = 4096;
  private static final long TICK_MICROS = 10_000;

  /** Clients send INFO on connecting, so hundreds arrive together after a failover. */
  private static final long SAMPLE_NANOS = 100_000_000;

  private final long totalBytes = 1024 * secondField("/proc/meminfo");
  private @Nullable HostUsage last;
  private long sampledNanos;

  @Override
  public HostUsage get() {
    long now = System.nanoTime();
    if (last == null || now - sampledNanos >= SAMPLE_NANOS) {
      sampledNanos = now;
      long resident = PAGE * secondField("/proc/self/statm");
      last =
          new HostUsage(
              resident, totalBytes, times("/proc/self/stat"), times("/proc/thread-self/stat"));
    }
    return last;
  }

  private static CpuTime times(String file) {
    String text = text(file);
    // Skip the program name, which is in parentheses and may contain spaces.
    String[] fields = text.substring(text.lastIndexOf(')') + 1).trim().split(" ");
    if (fields.length < 13) {
      return new CpuTime(0, 0);
    }
    return new CpuTime(
        TICK_MICROS * Long.parseLong(fields[11]), TICK_MICROS * Long.parseLong(fields[12]));
  }

  private static long secondField(String file) {
    String[] fields = BLANKS.split(text(file), 3);
    return fields.length > 1 ? Long.parseLong(fields[1]) : 0;
  }

  private static String text(String file) {
    try {
      return Files.readString(Path.of(file), ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }
}
