package io.sentinelha.server;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the Linux scheduler for a short time slice for the event loop thread, which lowers its
 * wake-up latency on a busy machine. The thread's CPU share does not change, and no privileges are
 * needed.
 *
 * <p>Needs Linux 6.12.
 */
final class SchedulerTimeSlice {

  private static final Logger log = LoggerFactory.getLogger(SchedulerTimeSlice.class);

  /** Below the kernel's default slice, and above the event loop's usual run time. */
  private static final long SLICE_NANOS = 500_000;

  /** The system call number of {@code sched_setattr}, by architecture. */
  private static final Map<String, Long> SYSCALL_NUMBERS = Map.of("amd64", 314L, "aarch64", 274L);

  /** Size of the first version of {@code struct sched_attr}. Its field offsets follow. */
  private static final int ATTRIBUTES = 48;

  private static final int FLAGS_AT = 8;
  private static final int NICE_AT = 16;
  private static final int RUNTIME_AT = 24;

  /** Keeps child threads from inheriting the short slice, which would cancel the advantage. */
  private static final long RESET_ON_FORK = 1;

  /** Field index in {@code /proc/.../stat}, counted after the program name. */
  private static final int NICE_FIELD = 16;

  private static final int POLICY_FIELD = 38;

  private SchedulerTimeSlice() {}

  /** Requests a short slice for the calling thread. The slow call runs on a separate thread. */
  static void requestShortSlice() {
    String name = System.getProperty("os.arch", "");
    Long call = SYSCALL_NUMBERS.get(name);
    if (call == null) {
      return;
    }
    try {
      Path thread = Path.of("/proc").resolve(Files.readSymbolicLink(Path.of("/proc/thread-self")));
      Thread requester = new Thread(() -> requestShortSlice(call, thread), "turns");
      requester.setDaemon(true);
      requester.start();
    } catch (IOException | RuntimeException e) {
      log.debug(
          "Cannot request a short time slice: {}", e.toString()); // Not Linux, or /proc is hidden.
    }
  }

  private static void requestShortSlice(long call, Path owner) {
    log.debug("Short time slice for the event loop: {}", request(call, owner));
    try (Stream<Path> threads = Files.list(Path.of("/proc/self/task"))) {
      for (Path thread : threads.filter(SchedulerTimeSlice::isVmThread).toList()) {
        log.debug("Short time slice for the JVM's GC thread: {}", request(call, thread));
      }
    } catch (IOException | RuntimeException e) {
      log.debug("Cannot request a short time slice for the JVM's GC thread: {}", e.toString());
    }
  }

  /** Whether this is the JVM thread that runs stop-the-world garbage collection. */
  private static boolean isVmThread(Path thread) {
    try {
      return Files.readString(thread.resolve("comm"), ISO_8859_1).strip().equals("VM Thread");
    } catch (IOException e) {
      return false; // The thread has exited.
    }
  }

  private static String request(long call, Path thread) {
    try (Arena arena = Arena.ofConfined()) {
      String stat = Files.readString(thread.resolve("stat"), ISO_8859_1);
      String[] fields = stat.substring(stat.lastIndexOf(')') + 1).trim().split(" ");
      if (!fields[POLICY_FIELD].equals("0")) {
        return "skipped, the thread has scheduling policy " + fields[POLICY_FIELD];
      }
      MemorySegment attributes = arena.allocate(ATTRIBUTES, Long.BYTES);
      attributes.set(JAVA_INT, 0, ATTRIBUTES);
      attributes.set(JAVA_LONG, FLAGS_AT, RESET_ON_FORK);
      attributes.set(JAVA_INT, NICE_AT, Integer.parseInt(fields[NICE_FIELD]));
      attributes.set(JAVA_LONG, RUNTIME_AT, SLICE_NANOS);
      long id = Long.parseLong(String.valueOf(thread.getFileName()));
      return "sched_setattr returned " + call(call, id, attributes);
    } catch (Throwable e) { // An older or hardened system: keep the default slice.
      return e.toString();
    }
  }

  @SuppressWarnings("restricted") // The launcher enables native access.
  private static long call(long number, long thread, MemorySegment attributes) throws Throwable {
    Linker linker = Linker.nativeLinker();
    MethodHandle syscall =
        linker.downcallHandle(
            linker.defaultLookup().findOrThrow("syscall"),
            FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, ADDRESS, JAVA_LONG),
            Linker.Option.firstVariadicArg(1));
    return (long) syscall.invokeExact(number, thread, attributes, 0L);
  }
}
