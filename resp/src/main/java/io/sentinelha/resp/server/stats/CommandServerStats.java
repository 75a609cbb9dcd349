package io.sentinelha.resp.server.stats;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The server-wide counters of INFO stats and errorstats, since startup or CONFIG RESETSTAT. */
public class CommandServerStats {

  /** The maximum number of distinct error codes counted. */
  private static final int ERROR_KINDS = 128;

  /** The maximum length of an error code and its trailing space. Scripts can invent codes. */
  private static final int CODE_BYTES = 31;

  private static final Pattern BLANK = Pattern.compile("[ \\r\\n]");

  public long connections;
  public long rejectedConnections;
  public long commands;
  public long bytesIn;
  public long bytesOut;
  public long reads;
  public long writes;
  public long errors;
  public long unexpectedErrors;
  private final Map<String, Long> errorKinds = new TreeMap<>();

  public final void error(byte[] message) {
    errors++;
    String[] words =
        BLANK.split(new String(message, 0, Math.min(message.length, CODE_BYTES), UTF_8), 2);
    String kind = words.length < 2 ? "ERR" : words[0].replace('#', '_').replace(':', '_');
    if (errorKinds.containsKey(kind) || errorKinds.size() < ERROR_KINDS) {
      errorKinds.merge(kind, 1L, Long::sum);
    }
  }

  /** The number of error replies for each error code. */
  public final Map<String, Long> errorKinds() {
    return new TreeMap<>(errorKinds);
  }

  public void reset() {
    connections = 0;
    rejectedConnections = 0;
    commands = 0;
    bytesIn = 0;
    bytesOut = 0;
    reads = 0;
    writes = 0;
    errors = 0;
    unexpectedErrors = 0;
    errorKinds.clear();
  }
}
