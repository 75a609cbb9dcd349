package io.sentinelha.core.config;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.IpLiteral;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.lines.ConfigTokens;
import io.sentinelha.resp.lines.InvalidValueException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The arguments of a directive, with typed and validating accessors.
 *
 * <p>A label names one of several arguments in error messages: "must have quorum > 0" instead of
 * "must be > 0".
 */
final class DirectiveArguments {

  private static final Pattern WHOLE_NUMBER = Pattern.compile("-?(0|[1-9][0-9]*)");

  private final List<String> arguments;

  /** Receives warnings about non-canonical numbers. If absent, such numbers are errors. */
  private final Optional<Consumer<InvalidValueException>> numberWarnings;

  /** Wraps byte strings; see {@link ConfigTokens}. */
  DirectiveArguments(List<String> arguments) {
    this(arguments, Optional.empty());
  }

  private DirectiveArguments(
      List<String> arguments, Optional<Consumer<InvalidValueException>> numberWarnings) {
    this.arguments = arguments;
    this.numberWarnings = numberWarnings;
  }

  /** Returns a copy that accepts a {@link LenientNumber} with a warning. */
  DirectiveArguments lenient(Consumer<InvalidValueException> warnings) {
    return new DirectiveArguments(arguments, Optional.of(warnings));
  }

  /** Wraps decoded text. */
  static DirectiveArguments ofText(List<String> arguments) {
    return new DirectiveArguments(arguments.stream().map(ConfigTokens::toBytes).toList());
  }

  int count() {
    return arguments.size();
  }

  DirectiveArguments from(int index) {
    return new DirectiveArguments(arguments.subList(index, arguments.size()), numberWarnings);
  }

  void requireCount(int min, int max, String form) throws InvalidValueException {
    if (arguments.size() < min || arguments.size() > max) {
      String count = arguments.size() == 1 ? "1 argument" : arguments.size() + " arguments";
      String hint = arguments.size() <= max ? "" : hint();
      throw new InvalidValueException("takes " + form + ": got " + count + hint);
    }
  }

  private String hint() {
    if (arguments.get(0).equals("=")) {
      return " (remove the '=')";
    }
    boolean comment = arguments.stream().skip(1).anyMatch(word -> word.startsWith("#"));
    return comment ? " (a comment needs a line of its own)" : " (a value with spaces needs quotes)";
  }

  String text(int index) throws InvalidValueException {
    String bytes = arguments.get(index);
    return ConfigTokens.toText(bytes)
        .orElseThrow(() -> new InvalidValueException("must be UTF-8 text", bytes));
  }

  List<String> texts() throws InvalidValueException {
    List<String> all = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i++) {
      all.add(text(i));
    }
    return all;
  }

  /** A value that need not be UTF-8, such as a password. */
  String value(int index) {
    return ConfigTokens.toAnyText(arguments.get(index));
  }

  List<String> values() {
    return arguments.stream().map(ConfigTokens::toAnyText).toList();
  }

  /**
   * Splits a single quoted argument into several, as Redis does for {@code bind "127.0.0.1 -::1"}.
   */
  DirectiveArguments unquoted() {
    Optional<List<String>> within =
        arguments.size() == 1 ? ConfigTokens.split(arguments.get(0)) : Optional.empty();
    return within.filter(all -> !all.isEmpty()).map(DirectiveArguments::new).orElse(this);
  }

  /** A text without control characters. */
  String line(int index, String label) throws InvalidValueException {
    String text = text(index);
    if (text.codePoints().anyMatch(Character::isISOControl)) {
      String where = label.isEmpty() ? "" : " in its " + label;
      throw new InvalidValueException("must have no control character" + where, text);
    }
    return text;
  }

  /** The path of a readable file; empty for an empty argument. */
  Optional<String> readableFile(int index, Path directory) throws InvalidValueException {
    String name = line(index, "");
    if (!name.isEmpty() && !Files.isReadable(directory.resolve(name))) {
      throw new InvalidValueException(HostDependentErrors.NOT_READABLE, name);
    }
    return name.isEmpty() ? Optional.empty() : Optional.of(name);
  }

  /** The name of a command. */
  String name(int index, String label) throws InvalidValueException {
    String name = line(index, label);
    if (TextValidator.isLonger(name, TextValidator.MAX_NAME_BYTES)) {
      String max = " of at most " + TextValidator.MAX_NAME_BYTES + " bytes";
      throw new InvalidValueException(mustBe(label) + "a name" + max, name);
    }
    return name;
  }

  long integer(int index, String label, long min, long max) throws InvalidValueException {
    return integer(text(index), label, min, max, LenientNumber::count);
  }

  private long integer(
      String text,
      String label,
      long min,
      long max,
      Function<String, Optional<LenientNumber>> loosely)
      throws InvalidValueException {
    BigInteger value = number(text, mustBe(label), loosely);
    if (value.compareTo(BigInteger.valueOf(min)) < 0) {
      throw new InvalidValueException(mustCompare(label) + (min == 1 ? "> 0" : ">= " + min), text);
    }
    if (value.compareTo(BigInteger.valueOf(max)) > 0) {
      throw new InvalidValueException(mustCompare(label) + "<= " + max, text);
    }
    return value.longValue();
  }

  /** Parses an optionally negative integer without leading zeros, or else a lenient number. */
  private BigInteger number(
      String text, String mustBe, Function<String, Optional<LenientNumber>> loosely)
      throws InvalidValueException {
    if (WHOLE_NUMBER.matcher(text).matches()) {
      return new BigInteger(text);
    }
    Optional<LenientNumber> loose = numberWarnings.flatMap(any -> loosely.apply(text));
    if (loose.isEmpty()) {
      String zeros = text.matches("-?[0-9]+") ? " without leading zeros" : "";
      throw new InvalidValueException(mustBe + "a whole number" + zeros, text);
    }
    numberWarnings.orElseThrow().accept(InvalidValueException.warning(loose.get().rule(), text));
    return loose.get().value();
  }

  /** An integer from {@code min} to 2^31 - 1, the range that Redis accepts. */
  int intAtLeast(int index, int min) throws InvalidValueException {
    return (int) integer(index, "", min, Integer.MAX_VALUE);
  }

  int millis(int index, int min) throws InvalidValueException {
    return (int) integer(text(index), "", min, Integer.MAX_VALUE, LenientNumber::millis);
  }

  int port(int index, String label) throws InvalidValueException {
    return (int) integer(index, label, 0, 65535);
  }

  boolean yesNo(int index) throws InvalidValueException {
    return isFirst(text(index), "yes", "no");
  }

  /** Whether the only argument is {@code one} rather than {@code other}, ignoring case. */
  boolean isFirst(String one, String other) throws InvalidValueException {
    return isFirst(value(0), one, other);
  }

  private static boolean isFirst(String value, String one, String other)
      throws InvalidValueException {
    if (!value.equalsIgnoreCase(one) && !value.equalsIgnoreCase(other)) {
      throw new InvalidValueException("must be " + one + " or " + other, value);
    }
    return value.equalsIgnoreCase(one);
  }

  /** One of several keywords, ignoring case. */
  String choice(int index, List<String> choices) throws InvalidValueException {
    String chosen = text(index).toLowerCase(Locale.ROOT);
    if (!choices.contains(chosen)) {
      throw new InvalidValueException("must be one of " + String.join(", ", choices), text(index));
    }
    return chosen;
  }

  <E extends Enum<E>> E choice(int index, E[] values) throws InvalidValueException {
    List<String> names = Stream.of(values).map(v -> v.name().toLowerCase(Locale.ROOT)).toList();
    return values[names.indexOf(choice(index, names))];
  }

  String address(int index, String label) throws InvalidValueException {
    String text = text(index);
    return IpLiteral.canonical(text)
        .orElseThrow(() ->
            new InvalidValueException(mustBe(label) + "a literal IPv4 or IPv6 address", text));
  }

  /** A literal address or a host name. */
  String host(int index, String label) throws InvalidValueException {
    String text = text(index);
    return HostName.canonical(text)
        .orElseThrow(() ->
            new InvalidValueException(
                mustBe(label) + "an IPv4 or IPv6 address or a host name", text));
  }

  /** An address and the port after it. */
  Endpoint endpoint(int index) throws InvalidValueException {
    return new Endpoint(host(index, "address"), port(index + 1, "port"));
  }

  /** An amount of memory: a number and, in any case, one of b, k, kb, m, mb, g, gb. */
  long memory(int index) throws InvalidValueException {
    String text = text(index);
    if (!text.matches("(?i)[0-9]{1,18}(b|[kmg]b?)?")) {
      throw new InvalidValueException("must have a size such as 512, 64mb or 1gb", text);
    }
    try {
      return LongSetting.bytes(text);
    } catch (NumberFormatException e) {
      throw new InvalidValueException("must have a size of less than 2^63 bytes", text);
    }
  }

  /**
   * An epoch up to {@link Epoch#MAX}. Elections cannot reach a higher one, but older Redis versions
   * adopt any epoch that a peer claims, after which no election can exceed it.
   */
  Epoch epoch(int index) throws InvalidValueException {
    String text = text(index);
    BigInteger value = number(text, mustBe(""), LenientNumber::count);
    if (value.signum() < 0 || value.compareTo(BigInteger.valueOf(Epoch.MAX)) > 0) {
      throw new InvalidValueException(
          "must be in 0.."
              + Epoch.MAX
              + "; elections cannot reach this value, so a peer or a tool sent a bogus epoch"
              + " and this group can no longer fail over. To repair it, stop all supervisors"
              + " of the"
              + " group, write one valid number (the highest valid epoch in any of their files, or"
              + " 1) into every current-epoch, config-epoch and leader-epoch line that is out of"
              + " range, and start them again",
          text);
    }
    return new Epoch(value.longValue());
  }

  private static String mustBe(String label) {
    return label.isEmpty() ? "must be " : "must have as " + label + " ";
  }

  private static String mustCompare(String label) {
    return label.isEmpty() ? "must be " : "must have " + label + " ";
  }
}
