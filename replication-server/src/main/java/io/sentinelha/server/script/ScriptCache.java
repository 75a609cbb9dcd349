package io.sentinelha.server.script;

import io.sentinelha.resp.server.loop.MemoryShares;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The script cache behind EVALSHA. Applications that embed values in scripts send a new one with
 * every call, and a compiled script takes about 15 times its source. So only recently used scripts
 * stay compiled, and sources sent only by EVAL are eventually evicted.
 */
final class ScriptCache {

  private static final long HEAP_BYTES = MemoryShares.ofProcess().heap();
  static final long COMPILED_BYTES = Math.min(2 << 20, HEAP_BYTES / 256);
  static final long EVALUATED_BYTES = Math.min(32 << 20, HEAP_BYTES / 64);

  /** The overhead per script for its SHA-1 and map entry. */
  private static final int ENTRY_BYTES = 200;

  private final BiFunction<String, String, CompiledScript> compiler;
  private final Map<String, String> loaded = new HashMap<>();
  private final Recent<String> evaluated = new Recent<>(EVALUATED_BYTES);
  private final Recent<CompiledScript> compiled = new Recent<>(COMPILED_BYTES);
  private long loadedBytes;

  /** The compiler receives the SHA-1 and the source, and throws on a syntax error. */
  ScriptCache(BiFunction<String, String, CompiledScript> compiler) {
    this.compiler = compiler;
  }

  /** For SCRIPT LOAD: the source is never evicted. */
  CompiledScript load(String source) {
    String sha = ScriptText.sha1(source);
    CompiledScript script = compile(sha, source);
    if (loaded.putIfAbsent(sha, source) == null) {
      loadedBytes += weight(source);
      evaluated.remove(sha);
    }
    return script;
  }

  /** For EVAL: the source is evicted when it is the least recently used. */
  CompiledScript evaluate(String source) {
    String sha = ScriptText.sha1(source);
    CompiledScript script = compile(sha, source);
    if (source(sha).isEmpty()) {
      evaluated.put(sha, source, weight(source));
    }
    return script;
  }

  Optional<CompiledScript> find(String sha) {
    return source(sha).map(source -> compile(sha, source));
  }

  Optional<String> source(String sha) {
    String source = loaded.get(sha);
    return Optional.ofNullable(source != null ? source : evaluated.get(sha));
  }

  int size() {
    return loaded.size() + evaluated.entries.size();
  }

  /** Bytes of the cached sources. */
  long bytes() {
    return loadedBytes + evaluated.bytes;
  }

  private CompiledScript compile(String sha, String source) {
    CompiledScript script = compiled.get(sha);
    if (script == null) {
      script = compiler.apply(sha, source);
      compiled.put(sha, script, weight(source));
    }
    return script;
  }

  private static long weight(String source) {
    return (long) source.length() + ENTRY_BYTES;
  }

  /** An LRU map bounded in bytes. It keeps the newest entry regardless of its size. */
  private static final class Recent<T> {

    private record Entry<T>(T value, long bytes) {}

    private final Map<String, Entry<T>> entries = new LinkedHashMap<>(16, 0.75f, true);
    private final long maxBytes;
    private long bytes;

    Recent(long maxBytes) {
      this.maxBytes = maxBytes;
    }

    @Nullable T get(String sha) {
      Entry<T> entry = entries.get(sha);
      return entry == null ? null : entry.value();
    }

    void put(String sha, T value, long weight) {
      bytes += weight;
      Iterator<Entry<T>> oldestFirst = entries.values().iterator();
      while (bytes > maxBytes && oldestFirst.hasNext()) {
        bytes -= oldestFirst.next().bytes();
        oldestFirst.remove();
      }
      entries.put(sha, new Entry<>(value, weight));
    }

    void remove(String sha) {
      Entry<T> gone = entries.remove(sha);
      if (gone != null) {
        bytes -= gone.bytes();
      }
    }
  }
}
