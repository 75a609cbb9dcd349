package io.sentinelha.server.script;

import io.sentinelha.resp.CommandError;
import io.sentinelha.server.keyspace.Libraries;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compiles and caches the dataset's function libraries on first use. A library that does not
 * compile here stays in the dataset, for servers that can run it.
 */
final class Functions {

  private static final Logger log = LoggerFactory.getLogger(Functions.class);

  private static final Duration LONGEST_LOAD = Duration.ofMillis(500);

  /** A library that once loaded in time may take longer on this or a busier machine. */
  private static final Duration LONGEST_RELOAD = Duration.ofSeconds(10);

  private final Libraries sources;
  private final Runner runner;
  private final Map<String, Library.Member> members = new HashMap<>();
  private Map<String, Library> compiled = new LinkedHashMap<>();
  private long version;

  Functions(Libraries sources, Runner runner) {
    this.sources = sources;
    this.runner = runner;
  }

  Collection<Library> libraries() {
    refresh();
    return compiled.values();
  }

  /** By name in lower case. */
  Map<String, Library.Member> members() {
    refresh();
    return members;
  }

  /** Compiles libraries sent by a client, and rejects duplicate function names. */
  void check(List<byte[]> added, boolean replacesAll) {
    Map<String, Library> fresh = new LinkedHashMap<>();
    added.stream()
        .map(source -> new Library(source, runner, LONGEST_LOAD))
        .forEach(library -> fresh.put(library.name, library));
    Set<String> taken = new HashSet<>();
    for (Library library : fresh.values()) {
      library.members.forEach(
          (key, member) -> {
            Library.Member old = replacesAll ? null : members().get(key);
            if (!taken.add(key) || (old != null && !fresh.containsKey(old.library().name))) {
              throw CommandError.latin(
                  "ERR Function " + member.script().name() + " already exists");
            }
          });
    }
    compiled.putAll(fresh);
  }

  private void refresh() {
    if (version == sources.version()) {
      return;
    }
    version = sources.version();
    Map<String, Library> before = compiled;
    compiled = new LinkedHashMap<>();
    members.clear();
    for (byte[] source : sources.sources()) {
      Library known = before.get(Libraries.name(source));
      try {
        Library library =
            known != null && Arrays.equals(known.source, source)
                ? known
                : new Library(source, runner, LONGEST_RELOAD);
        compiled.put(library.name, library);
        members.putAll(library.members);
      } catch (CommandError e) {
        log.warn(
            "function library {} failed to load; it stays in the dataset but cannot be called: {}",
            Libraries.name(source),
            e.text());
      }
    }
  }
}
