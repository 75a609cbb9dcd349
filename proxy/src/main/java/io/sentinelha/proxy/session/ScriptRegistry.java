package io.sentinelha.proxy.session;

import static io.sentinelha.proxy.session.CommandClassifier.keyword;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The scripts that clients have given to a master, which since Redis 7 does not pass them to its
 * replicas. They are loaded into the next master so that EVALSHA keeps working. Thread-safe.
 */
public final class ScriptRegistry {
  private static final int ENTRY_BYTES = 80;

  private final long maxBytes;
  private final Set<String> loaded = new LinkedHashSet<>();

  /** Evicted first, because some applications generate a new script for each EVAL. */
  private final Set<String> evaluated = new LinkedHashSet<>();

  private long bytes;

  public ScriptRegistry(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Records an EVAL, EVAL_RO, SCRIPT LOAD or SCRIPT FLUSH that the server has accepted. */
  synchronized void record(List<String> args) {
    if (!keyword(args, 0).equals("script")) {
      if (args.size() > 1 && !loaded.contains(args.get(1))) {
        add(evaluated, args.get(1));
      }
    } else if (keyword(args, 1).equals("flush")) {
      loaded.clear();
      evaluated.clear();
      bytes = 0;
    } else if (args.size() > 2) {
      add(loaded, args.get(2));
    }
  }

  private void add(Set<String> bodies, String body) {
    if (size(body) > maxBytes) {
      return;
    }
    if (!bodies.remove(body)) {
      bytes += size(body);
    }
    bodies.add(body);
    while (bytes > maxBytes) {
      Iterator<String> oldest = (evaluated.isEmpty() ? loaded : evaluated).iterator();
      bytes -= size(oldest.next());
      oldest.remove();
    }
  }

  private static long size(String body) {
    return (long) body.length() + ENTRY_BYTES;
  }

  /** The scripts from SCRIPT LOAD, which clients call without a fallback to EVAL. */
  public synchronized List<String> loadedBodies() {
    return List.copyOf(loaded);
  }

  /** The scripts, with one character per byte. */
  public synchronized List<String> bodies() {
    return Stream.concat(loaded.stream(), evaluated.stream()).distinct().toList();
  }
}
