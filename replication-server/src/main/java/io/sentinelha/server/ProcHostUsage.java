package io.sentinelha.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.server.observe.HostUsage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads memory and CPU usage from Linux's /proc. Returns zeros on other systems. */
final class ProcHostUsage implements HostUsage {
  private static final long PAGE = 4096;
  private static final long TICK_MICROS = 10_000;

  @Override
  public long residentBytes() {
    String[] fields = fields("/proc/self/statm");
    return fields.length > 1 ? PAGE * Long.parseLong(fields[1]) : 0;
  }

  @Override
  public long totalBytes() {
    String[] fields = fields("/proc/meminfo");
    return fields.length > 1 ? 1024 * Long.parseLong(fields[1]) : 0;
  }

  @Override
  public CpuTime process() {
    return times("/proc/self/stat");
  }

  @Override
  public CpuTime thread() {
    return times("/proc/thread-self/stat");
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

  private static String[] fields(String file) {
    return text(file).split("\\s+");
  }

  private static String text(String file) {
    try {
      return Files.readString(Path.of(file), ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }
}
