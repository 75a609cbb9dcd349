package io.sentinelha.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the Linux scheduler for a short time slice for the event loop thread, which lowers its
 * wake-up latency on a busy machine. The thread's CPU share does not change, and no privileges are
 * needed.
 *
 * <p>Needs Linux 6.12, and Java 24, from which on the launcher enables native access. Calls the
 * foreign function API by reflection because the product is built for Java 17.
 */
final class SchedulerTimeSlice {

  private static final Logger log = LoggerFactory.getLogger(SchedulerTimeSlice.class);

  /** Below the kernel's default slice, and above the event loop's usual run time. */
  private static final long SLICE_NANOS = 500_000;

  private static final int FIRST_JAVA = 24;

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
    if (call == null || Runtime.version().feature() < FIRST_JAVA) {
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
    try {
      String stat = Files.readString(thread.resolve("stat"), ISO_8859_1);
      String[] fields = stat.substring(stat.lastIndexOf(')') + 1).trim().split(" ");
      if (!fields[POLICY_FIELD].equals("0")) {
        return "skipped, the thread has scheduling policy " + fields[POLICY_FIELD];
      }
      ByteBuffer attributes = ByteBuffer.allocate(ATTRIBUTES).order(ByteOrder.nativeOrder());
      attributes.putInt(ATTRIBUTES);
      attributes.putLong(FLAGS_AT, RESET_ON_FORK);
      attributes.putInt(NICE_AT, Integer.parseInt(fields[NICE_FIELD]));
      attributes.putLong(RUNTIME_AT, SLICE_NANOS);
      long id = Long.parseLong(String.valueOf(thread.getFileName()));
      return "sched_setattr returned " + call(call, id, attributes);
    } catch (Throwable e) { // An older or hardened system: keep the default slice.
      return e.toString();
    }
  }

  private static Object call(long number, long thread, ByteBuffer attributes) throws Throwable {
    Class<?> linkers = type("Linker");
    Class<?> options = type("Linker$Option");
    Class<?> descriptors = type("FunctionDescriptor");
    Class<?> segments = type("MemorySegment");
    Class<?> layouts = type("MemoryLayout");
    Object arena = type("Arena").getMethod("ofAuto").invoke(null);
    Object segment =
        type("SegmentAllocator")
            .getMethod("allocate", long.class, long.class)
            .invoke(arena, (long) ATTRIBUTES, (long) Long.BYTES);
    ByteBuffer nativeBuffer = (ByteBuffer) segments.getMethod("asByteBuffer").invoke(segment);
    nativeBuffer.put(attributes.clear());
    Object linker = linkers.getMethod("nativeLinker").invoke(null);
    Object lookup = linkers.getMethod("defaultLookup").invoke(linker);
    Object symbol =
        ((Optional<?>)
                type("SymbolLookup").getMethod("find", String.class).invoke(lookup, "syscall"))
            .orElseThrow();
    Object wide = type("ValueLayout").getField("JAVA_LONG").get(null);
    Object address = type("ValueLayout").getField("ADDRESS").get(null);
    Object parameters = Array.newInstance(layouts, 4);
    Array.set(parameters, 0, wide);
    Array.set(parameters, 1, wide);
    Array.set(parameters, 2, address);
    Array.set(parameters, 3, wide);
    Object descriptor =
        descriptors.getMethod("of", layouts, layouts.arrayType()).invoke(null, wide, parameters);
    Object variadic = Array.newInstance(options, 1);
    Array.set(variadic, 0, options.getMethod("firstVariadicArg", int.class).invoke(null, 1));
    MethodHandle syscall =
        (MethodHandle)
            linkers
                .getMethod("downcallHandle", segments, descriptors, options.arrayType())
                .invoke(linker, symbol, descriptor, variadic);
    return syscall.invokeWithArguments(number, thread, segment, 0L);
  }

  private static Class<?> type(String name) throws ClassNotFoundException {
    return Class.forName("java.lang.foreign." + name);
  }
}
