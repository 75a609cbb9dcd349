package io.sentinelha.core.config.cluster;

import io.sentinelha.core.config.cluster.ClusterKey.ClusterValueParser;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.IpLiteral;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.resp.config.DurationParser;
import io.sentinelha.resp.lines.InvalidValueException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Parses the values of the directives that configure the supervisors' own cluster. */
final class ClusterValueParsers {

  static final int HIGHEST_PORT = 65_535;

  private static final String TIME = "a time such as 500ms, 5s, 1m30s or 24h";

  private ClusterValueParsers() {}

  private static String require(boolean holds, String rule, String text)
      throws InvalidValueException {
    if (!holds) {
      throw new InvalidValueException(rule, text);
    }
    return text;
  }

  /** A name that is safe to use in a path or URL. */
  static String word(String text) throws InvalidValueException {
    boolean isWord = text.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,254}");
    return require(isWord, "must be made of letters, digits, '.', '_' and '-'", text);
  }

  /** The part of a node's name before the {@code @}. */
  static String app(String text) throws InvalidValueException {
    String rule = "must be the part of names before '@': letters, digits, '_' and '-'";
    return require(text.matches("[A-Za-z0-9_-]{1,255}"), rule, text);
  }

  static String host(String text) throws InvalidValueException {
    return require(HostName.isName(text), "must be a host name", text);
  }

  /** A domain suffix; a leading dot is ignored. */
  static String suffix(String text) throws InvalidValueException {
    return text.isEmpty() ? text : host(text.startsWith(".") ? text.substring(1) : text);
  }

  static NodeName node(String text) throws InvalidValueException {
    NodeName node;
    try {
      node = NodeName.parse(text);
    } catch (IllegalArgumentException e) {
      throw new InvalidValueException("is not a valid node name: " + e.getMessage());
    }
    boolean isHost = node.host().indexOf(':') >= 0 || HostName.canonical(node.host()).isPresent();
    require(isHost, "must have an IP address or a full host name after the '@'", text);
    return node;
  }

  static ClusterValueParser<Integer> number(int min, int max) {
    return text -> {
      boolean digits = text.matches("0|[1-9][0-9]{0,8}");
      if (!digits || Integer.parseInt(text) < min || Integer.parseInt(text) > max) {
        throw new InvalidValueException("must be a whole number from " + min + " to " + max, text);
      }
      return Integer.parseInt(text);
    };
  }

  static int port(String text) throws InvalidValueException {
    return number(1, HIGHEST_PORT).read(text);
  }

  static boolean onOff(String text) throws InvalidValueException {
    return isOn(require(isOn(text) || isOff(text), "must be on or off", text));
  }

  private static boolean isOn(String text) {
    return text.equalsIgnoreCase("on") || text.equalsIgnoreCase("yes");
  }

  private static boolean isOff(String text) {
    return text.equalsIgnoreCase("off") || text.equalsIgnoreCase("no");
  }

  static ClusterValueParser<Duration> time(Duration min) {
    return text -> {
      Duration time =
          DurationParser.read(text)
              .orElseThrow(() -> new InvalidValueException("must be " + TIME, text));
      require(time.compareTo(min) >= 0, "must be at least " + min.toMillis() + "ms", text);
      return time;
    };
  }

  /** On, off or a duration; off is zero. */
  static ClusterValueParser<Duration> timeOrSwitch(Duration on) {
    return text -> {
      if (isOn(text)) {
        return on;
      }
      return isOff(text) || text.equals("0")
          ? Duration.ZERO
          : DurationParser.read(text)
              .orElseThrow(() -> new InvalidValueException("must be on, off or " + TIME, text));
    };
  }

  /** An enum constant, case-insensitive. */
  static <E extends Enum<E>> ClusterValueParser<E> choice(E[] values) {
    List<String> names = Arrays.stream(values).map(v -> v.name().toLowerCase(Locale.ROOT)).toList();
    String rule = "must be one of " + String.join(", ", names);
    return text ->
        Arrays.stream(values)
            .filter(value -> value.name().equalsIgnoreCase(text))
            .findFirst()
            .orElseThrow(() -> new InvalidValueException(rule, text));
  }

  /** A list separated by commas or spaces. */
  static <T> ClusterValueParser<List<T>> list(ClusterValueParser<T> one) {
    return text -> {
      List<T> all = new ArrayList<>();
      for (String word : Arrays.asList(text.split("[,\\s]+"))) {
        if (!word.isEmpty()) {
          all.add(one.read(word));
        }
      }
      return List.copyOf(all);
    };
  }

  static String address(String text) throws InvalidValueException {
    return IpLiteral.canonical(text)
        .orElseThrow(
            () -> new InvalidValueException("must be a literal IPv4 or IPv6 address", text));
  }

  static String group(String text) throws InvalidValueException {
    boolean isGroup = address(text).matches("2(?:2[4-9]|3[0-9])\\..*|[fF]{2}.*:.*");
    require(isGroup, "must be a multicast address: 224.0.0.0 to 239.255.255.255", text);
    return address(text);
  }

  /** A memory size. Only the syntax is checked, because the value is unused. */
  static String size(String text) throws InvalidValueException {
    return require(
        text.matches("(?i)[0-9]{1,9}(?:b|kb?|mb?)?"), "must be a size such as 16KB", text);
  }

  /** An HTTP or HTTPS URL. One with credentials is rejected without being echoed. */
  static URI url(String text) throws InvalidValueException {
    if (text.indexOf('@') >= 0) {
      throw new InvalidValueException("must not contain credentials");
    }
    String example = "must begin with https:// or http:// and a host";
    try {
      URI url = new URI(text);
      boolean http = "http".equalsIgnoreCase(url.getScheme());
      boolean isServer = http || "https".equalsIgnoreCase(url.getScheme());
      require(isServer && url.getHost() != null && url.getPort() <= HIGHEST_PORT, example, text);
      return url;
    } catch (URISyntaxException e) {
      throw new InvalidValueException(example, text);
    }
  }

  static Path path(String text) throws InvalidValueException {
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      throw new InvalidValueException("must be a valid path", text);
    }
  }
}
