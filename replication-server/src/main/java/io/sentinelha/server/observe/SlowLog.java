package io.sentinelha.server.observe;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandRegistry;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.SlowCommandObserver;
import io.sentinelha.resp.server.loop.MemoryShares;
import io.sentinelha.resp.server.spec.CommandFlag;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/** Keeps the most recent commands that exceeded {@code slowlog-log-slower-than}, for SLOWLOG. */
public final class SlowLog implements SlowCommandObserver {

  private static final int ARGUMENTS = 32;
  private static final int LENGTH = 128;

  // Estimates of the objects' overhead.
  private static final int ENTRY_BYTES = 200;
  private static final int ARGUMENT_BYTES = 24;

  /**
   * One slow command.
   *
   * @param seconds Unix time
   * @param arguments truncated in number and length
   * @param client {@code ip:port}
   * @param name the client's name; may be empty
   */
  public record Entry(
      long id, long seconds, long micros, List<byte[]> arguments, String client, String name) {

    private long bytes() {
      return ENTRY_BYTES
          + name.length()
          + arguments.stream().mapToLong(a -> ARGUMENT_BYTES + a.length).sum();
    }
  }

  private final CommandServer server;

  private final ArgumentRedactor redaction;
  private final LongSetting slowerThan;
  private final LongSetting maxLength;
  private final Deque<Entry> entries = new ArrayDeque<>();
  private long nextId;
  private long bytes;

  SlowLog(CommandServer server, CommandRegistry registry) {
    this.server = server;

    this.redaction = new ArgumentRedactor(server.settings());
    slowerThan =
        registry.setting(LongSetting.of("slowlog-log-slower-than", 10_000, -1, Long.MAX_VALUE));
    slowerThan.onChange(() -> server.dispatcher().thresholdsChanged());
    maxLength = registry.setting(LongSetting.of("slowlog-max-len", 128, 0, Long.MAX_VALUE));
    maxLength.onChange(this::trim);
  }

  @Override
  public long thresholdNanos() {
    long micros = slowerThan.value();
    return micros < 0 || micros > Long.MAX_VALUE / 1000 ? Long.MAX_VALUE : 1000 * micros;
  }

  @Override
  public void slow(ServerClient client, Command command, Args args, long nanos) {
    if (command.has(CommandFlag.SKIP_SLOWLOG)) {
      return;
    }
    entries.addFirst(
        new Entry(
            nextId++,
            server.now() / 1000,
            nanos / 1000,
            loggedArguments(command, args),
            client.transport().remote(),
            client.name()));
    bytes += entries.getFirst().bytes();
    trim();
  }

  private void trim() {
    while (entries.size() > maxLength.value() || bytes > MemoryShares.ofProcess().log()) {
      bytes -= entries.removeLast().bytes();
    }
  }

  private List<byte[]> loggedArguments(Command command, Args args) {
    int loggedCount = Math.min(args.count(), ARGUMENTS);
    List<byte[]> all = new ArrayList<>(loggedCount);
    for (int i = 0; i < loggedCount; i++) {
      if (i == ARGUMENTS - 1 && args.count() > ARGUMENTS) {
        all.add(ascii("... (" + (args.count() - ARGUMENTS + 1) + " more arguments)"));
      } else {
        all.add(truncate(redaction.redact(command, args, i)));
      }
    }
    return all;
  }

  private static byte[] truncate(byte[] argument) {
    if (argument.length <= LENGTH) {
      return argument;
    }
    byte[] rest = ascii("... (" + (argument.length - LENGTH) + " more bytes)");
    byte[] truncated = Arrays.copyOf(argument, LENGTH + rest.length);
    System.arraycopy(rest, 0, truncated, LENGTH, rest.length);
    return truncated;
  }

  private static byte[] ascii(String text) {
    return text.getBytes(ISO_8859_1);
  }

  public int size() {
    return entries.size();
  }

  /** The newest entries, or all of them if {@code count} is negative. */
  public List<Entry> newest(long count) {
    return entries.stream().limit(count < 0 ? entries.size() : count).toList();
  }

  public void clear() {
    entries.clear();
    bytes = 0;
  }
}
