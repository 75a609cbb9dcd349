package io.sentinelha.server.diff;

import io.sentinelha.server.diff.ReplyTrees.Aggregate;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Lists how replies of Redis 8 and Valkey 9 differ from those of Redis 7.0, which this server
 * follows. The comparison with Redis 7.0 tolerates none of this. Differences that would change the
 * data are avoided by {@link VersionNeutralSteps}.
 */
final class VersionDifferences {

  private static final Pattern NUMBER = Pattern.compile("[$,]-?\\d+(\\.\\d+)?(e[+-]?\\d+)?");

  /** A pair of replies, as patterns for the command name and for each server's reply. */
  private record Rule(String reason, String command, String real, String ours) {
    boolean matches(String name, Object realReply, Object ourReply) {
      return name.matches(command)
          && realReply.toString().matches("(?s)" + real)
          && ourReply.toString().matches("(?s)" + ours);
    }
  }

  private static final List<Rule> RULES =
      List.of(
          new Rule(
              "small lists and sets are listpacks",
              "object",
              ".listpack",
              ".(quicklist|hashtable|intset)"),
          new Rule(
              "other limits for embedded strings", "object", ".(raw|embstr)", ".(raw|embstr|int)"),
          new Rule("other cursor syntax", ".?scan", "-ERR invalid cursor", ".*"),
          new Rule("other cursor syntax", ".?scan", ".*", "-ERR invalid cursor"),
          new Rule("stricter arguments", "scan", "-ERR unknown type name.*", ".*"),
          new Rule(
              "arguments are checked before the key",
              "bitcount|bitpos",
              "-ERR (syntax error|value is not an integer).*",
              ":0|:-1|-WRONGTYPE.*"),
          new Rule(
              "arguments are checked before the key",
              "getex",
              "-ERR (invalid expire|value is not an integer).*",
              "nil|_|-WRONGTYPE.*"),
          new Rule(
              "a blocked command runs again",
              "unblock|\\(wait\\)",
              "-NOGROUP No such key.*",
              "-(UNBLOCKED the stream|NOGROUP the consumer).*"),
          new Rule("reworded error", "xread.*", "-ERR Unbalanced.*", "-ERR Unbalanced.*"),
          new Rule(
              "reworded error", ".*", "-ERR timeout is out of range", "-ERR timeout is negative"),
          new Rule(
              "reworded error",
              "geo.*",
              "-ERR member .* does not exist",
              "-ERR could not decode.*"),
          new Rule(
              "reworded error", "geo.*", "-ERR exactly one of BYRADIUS.*", "-ERR exactly one of.*"),
          new Rule(
              "reworded error",
              "msetex",
              "-ERR (invalid numkeys.*|syntax error)",
              "-ERR (invalid numkeys value|wrong number of key-value pairs)"));

  /** XINFO fields that are left out of the comparison. */
  private record Fields(String reason, Pattern names) {
    Fields(String reason, String names) {
      this(reason, Pattern.compile(names));
    }
  }

  private static final List<Fields> STREAM_FIELDS =
      List.of(
          new Fields("more XINFO fields", "idmp-.*|[pi]ids-.*|inactive|active-time|nacked-count"),
          new Fields("other estimate of a group's lag", "entries-read|lag"),
          new Fields("trimming with ACKED counts as deletion here", "max-deleted-entry-id"),
          new Fields("trimming with a policy keeps an emptied node here", "radix-tree-.*"));

  private VersionDifferences() {}

  /** Why a difference between two replies is explained by the version; empty if it is not. */
  static Optional<String> reason(Step step, Object real, Object ours) {
    String name = step.name();
    if (name.equals("xinfo")) {
      return streamInfo(step, real, ours);
    }
    if (name.startsWith("eval")
        && real.equals(ours.toString().replaceFirst("script: \\w{40},", "script:"))) {
      return Optional.of("no SHA-1 in script errors");
    }
    boolean isGeo = name.startsWith("geo");
    if ((isGeo || step.client() != 0 || name.matches("b?z.*"))
        && isSame(step, parseNumbers(real, isGeo), parseNumbers(ours, isGeo))) {
      return Optional.of("shortest form of numbers");
    }
    return RULES.stream()
        .filter(rule -> rule.matches(name, real, ours))
        .map(Rule::reason)
        .findFirst();
  }

  private static boolean isSame(Step step, Object real, Object ours) {
    return real.equals(ours) || ToleratedDifferences.inAnyVersion(step, real, ours).isPresent();
  }

  /** Coordinates are rounded, because Redis 7.0 prints only 17 decimals of them. */
  private static Object parseNumbers(Object tree, boolean isGeo) {
    if (tree instanceof Aggregate all) {
      return new Aggregate(
          all.type(), all.items().stream().map(item -> parseNumbers(item, isGeo)).toList());
    }
    String text = tree.toString();
    if (!NUMBER.matcher(text).matches()) {
      return text;
    }
    // Only a listpack turns -0 into 0, and newer servers leave that encoding earlier.
    double number = Double.parseDouble(text.substring(1)) + 0.0;
    return text.charAt(0)
        + (isGeo && Math.abs(number) < 1
            ? Long.toString(Math.round(number * 1e10))
            : Double.toString(number).replaceFirst("\\.0$", ""));
  }

  private static Optional<String> streamInfo(Step step, Object real, Object ours) {
    Object expected = real;
    Object actual = ours;
    for (Fields fields : STREAM_FIELDS) {
      expected = without(fields, expected);
      actual = without(fields, actual);
      if (isSame(step, expected, actual)) {
        return Optional.of(fields.reason());
      }
    }
    return Optional.empty();
  }

  private static Object without(Fields fields, Object tree) {
    if (!(tree instanceof Aggregate all)) {
      return tree;
    }
    List<Object> kept = new ArrayList<>();
    for (Iterator<Object> items = all.items().iterator(); items.hasNext(); ) {
      Object item = items.next();
      if (item instanceof String text && fields.names().matcher(text.substring(1)).matches()) {
        items.next();
      } else {
        kept.add(without(fields, item));
      }
    }
    return new Aggregate(all.type(), kept);
  }
}
