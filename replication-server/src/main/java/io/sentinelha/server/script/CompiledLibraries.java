package io.sentinelha.server.script;

import io.sentinelha.resp.CommandError;
import io.sentinelha.server.keyspace.FunctionSources;
import io.sentinelha.server.script.FunctionLibrary.RegisteredFunction;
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
final class CompiledLibraries {

  private static final Logger log = LoggerFactory.getLogger(CompiledLibraries.class);

  private static final Duration LOAD_TIMEOUT = Duration.ofMillis(500);

  /** A library that once loaded in time may take longer on this or a busier machine. */
  private static final Duration RELOAD_TIMEOUT = Duration.ofSeconds(10);

  private final FunctionSources sources;
  private final LuaScriptRunner runner;
  private final Map<String, RegisteredFunction> members = new HashMap<>();
  private Map<String, FunctionLibrary> compiled = new LinkedHashMap<>();
  private long version;
  private long unsupported;

  CompiledLibraries(FunctionSources sources, LuaScriptRunner runner) {
    this.sources = sources;
    this.runner = runner;
  }

  Collection<FunctionLibrary> libraries() {
    refresh();
    return compiled.values();
  }

  /** The number of libraries that failed to load, or that refer to an unsupported global. */
  long countUnsupported() {
    refresh();
    return unsupported;
  }

  /** By name in lower case. */
  Map<String, RegisteredFunction> members() {
    refresh();
    return members;
  }

  /** Compiles libraries sent by a client, and rejects duplicate function names. */
  void check(List<byte[]> added, boolean replacesAll) {
    Map<String, FunctionLibrary> fresh = new LinkedHashMap<>();
    added.stream()
        .map(source -> new FunctionLibrary(source, runner, LOAD_TIMEOUT))
        .forEach(library -> fresh.put(library.name, library));
    Set<String> taken = new HashSet<>();
    for (FunctionLibrary library : fresh.values()) {
      library.members.forEach((key, member) -> {
        RegisteredFunction old = replacesAll ? null : members().get(key);
        if (!taken.add(key) || (old != null && !fresh.containsKey(old.library().name))) {
          throw CommandError.latin("ERR Function " + member.script().name() + " already exists");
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
    Map<String, FunctionLibrary> before = compiled;
    compiled = new LinkedHashMap<>();
    members.clear();
    unsupported = 0;
    for (byte[] source : sources.sources()) {
      FunctionLibrary known = before.get(FunctionSources.name(source));
      try {
        FunctionLibrary library =
            known != null && Arrays.equals(known.source, source)
                ? known
                : new FunctionLibrary(source, runner, RELOAD_TIMEOUT);
        compiled.put(library.name, library);
        members.putAll(library.members);
        if (!library.missingGlobals.isEmpty()) {
          unsupported++;
          log.warn(
              "function library {} refers to {}, which this server lacks; calls that reach them fail",
              library.name,
              library.missingGlobals);
        }
      } catch (CommandError e) {
        unsupported++;
        log.warn(
            "function library {} failed to load; it stays in the dataset but cannot be called: {}",
            FunctionSources.name(source),
            e.text());
      }
    }
  }
}
