package io.sentinelha.server.keyspace;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.QuotedTokens;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Holds the source code of function libraries, which is saved and replicated with the dataset. */
public final class FunctionSources {
  private static final String NAME = "name=";

  private final Map<String, byte[]> sources = new LinkedHashMap<>();

  private long version;
  private LongSupplier unsupported = () -> 0;

  /** The number of libraries that this server holds but cannot run in full. */
  public long countUnsupported() {
    return unsupported.getAsLong();
  }

  /** Sets the source of {@link #countUnsupported}, which only the interpreter can determine. */
  public void countUnsupportedWith(LongSupplier counter) {
    unsupported = counter;
  }

  /** Increases with every change. */
  public long version() {
    return version;
  }

  /**
   * Parses the library name from a first line such as {@code #!lua name=mylib}; null if missing.
   *
   * @see "redis: src/functions.c, functionExtractLibMetaData"
   */
  public static @Nullable String name(byte[] source) {
    int end = 0;
    while (end < source.length && source[end] != '\n') {
      end++;
    }
    if (end == source.length || end < 2 || source[0] != '#' || source[1] != '!') {
      return null;
    }
    byte[][] words = QuotedTokens.split(source, 2, end);
    for (int i = 1; words != null && i < words.length; i++) {
      String word = new String(words[i], ISO_8859_1);
      if (word.regionMatches(true, 0, NAME, 0, NAME.length()) && word.length() > NAME.length()) {
        return word.substring(NAME.length());
      }
    }
    return null;
  }

  /** Adds a library, replacing any with the same name. */
  public void put(byte[] source) {
    String name = name(source);
    version++;
    sources.put(name == null ? new String(source, ISO_8859_1) : name, source);
  }

  public void addAll(FunctionSources others) {
    others.sources.values().forEach(this::put);
  }

  public boolean has(String name) {
    return sources.containsKey(name);
  }

  public Set<String> names() {
    return Collections.unmodifiableSet(sources.keySet());
  }

  /** Removes a library; returns whether it was there. */
  public boolean remove(String name) {
    version++;
    return sources.remove(name) != null;
  }

  public void clear() {
    version++;
    sources.clear();
  }

  public int size() {
    return sources.size();
  }

  public List<byte[]> sources() {
    return new ArrayList<>(sources.values());
  }
}
