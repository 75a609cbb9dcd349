package io.sentinelha.proxy.session;

import static io.sentinelha.proxy.session.CommandClassifier.keyword;

import io.sentinelha.resp.ScriptDigest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The scripts that clients have given to a master, which since Redis 7 does not pass them to its
 * replicas. They are loaded into the next master so that EVALSHA keeps working. Thread-safe.
 */
public final class ScriptRegistry {
  private static final int ENTRY_BYTES = 80;
  private static final String NO_DIGEST = "0".repeat(40);

  private final long maxBytes;
  private final Set<String> loaded = new LinkedHashSet<>();

  /** Evicted first, because some applications generate a new script for each EVAL. */
  private final Set<String> evaluated = new LinkedHashSet<>();

  /** Of all bodies. Null until it is needed, which is only while a standby forwards. */
  private @Nullable Set<String> digests;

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
      digests = null;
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
      if (digests != null) {
        digests.add(ScriptDigest.of(body));
      }
    }
    bodies.add(body);
    while (bytes > maxBytes) {
      Iterator<String> oldest = (evaluated.isEmpty() ? loaded : evaluated).iterator();
      String dropped = oldest.next();
      bytes -= size(dropped);
      oldest.remove();
      if (digests != null && !loaded.contains(dropped)) {
        digests.remove(ScriptDigest.of(dropped));
      }
    }
  }

  /**
   * Rewrites a SCRIPT EXISTS so that the server denies each script that this proxy could not load
   * into the next master. The client then loads it, through the proxy.
   */
  synchronized List<String> hideUnknown(List<String> args) {
    if (digests == null) {
      digests =
          bodies().stream().map(ScriptDigest::of).collect(Collectors.toCollection(HashSet::new));
    }
    List<String> request = new ArrayList<>(args);
    for (int i = 2; i < args.size(); i++) {
      if (!digests.contains(keyword(args, i))) {
        request.set(i, NO_DIGEST);
      }
    }
    return request;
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
