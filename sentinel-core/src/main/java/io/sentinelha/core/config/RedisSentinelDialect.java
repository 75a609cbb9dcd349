package io.sentinelha.core.config;

import io.sentinelha.core.config.ConfigText.Line;
import io.sentinelha.core.config.directives.Directive;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Removes from a configuration what would keep Redis Sentinel 7.0 from starting. */
public final class RedisSentinelDialect {

  /** Directives of later versions of Redis and Valkey. */
  private static final Set<String> NEWER =
      Set.of(
          "log-format",
          "log-timestamp-format",
          "tls-auth-clients-user",
          "tls-expected-peer-name",
          "tls-groups",
          "tls-verify-hostnames",
          "unixsocketgroup");

  /** An ACL rule for a subcommand that Redis 7.0 lacks. */
  private static final Pattern UNKNOWN_RULE =
      Pattern.compile(
          "(?<=^|[ (])[+-](client\\|setinfo|sentinel\\|(?!(ckquorum|config|debug|failover"
              + "|flushconfig|get-master-addr-by-name|help|info-cache|is-master-down-by-addr"
              + "|masters?|monitor|myid|pending-scripts|remove|replicas|reset|sentinels|set"
              + "|simulate-failure|slaves)($|[ )]))[a-z-]+)",
          Pattern.CASE_INSENSITIVE | Pattern.MULTILINE);

  private final Set<String> accepted;
  private final Set<String> omitted = new TreeSet<>();

  /**
   * @param accepted directives that this Redis Sentinel is known to accept
   */
  public RedisSentinelDialect(Set<String> accepted) {
    this.accepted = Set.copyOf(accepted);
  }

  public ConfigText convert(ConfigText text) {
    return text.map(this::convert);
  }

  private Optional<Line> convert(Line line) {
    boolean isOwn = line.directive().filter(d -> d.effect() == Directive.Effect.OWN).isPresent();
    if (isOwn || (NEWER.contains(line.name()) && !accepted.contains(line.name()))) {
      omitted.add(line.name());
      return Optional.empty();
    }
    if (line.name().equals("loglevel") && line.last().equalsIgnoreCase("nothing")) {
      return Optional.of(line.withLast("warning"));
    }
    if (!line.name().equals(Directive.USER)) {
      return Optional.of(line);
    }
    List<String> words = new ArrayList<>(line.words().subList(0, 2));
    line.words().stream()
        .skip(2)
        .map(rule -> rule.matches("(?s)[><].*") ? rule : convertRules(rule))
        .filter(rule -> !rule.isEmpty())
        .forEach(words::add);
    return Optional.of(new Line(words));
  }

  /** Converts ACL rules, or a whole ACL file. */
  public String convertRules(String rules) {
    Matcher unknown = UNKNOWN_RULE.matcher(rules);
    return unknown.replaceAll(rule -> {
      omitted.add(rule.group());
      return "";
    });
  }

  /** The directives and ACL rules that were removed so far. */
  public List<String> omitted() {
    return List.copyOf(omitted);
  }
}
