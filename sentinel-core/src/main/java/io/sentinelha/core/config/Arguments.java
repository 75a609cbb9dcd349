package io.sentinelha.core.config;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.IpLiteral;
import io.sentinelha.core.engine.TextRule;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.lines.BadValue;
import io.sentinelha.resp.lines.Words;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The arguments of a directive, with typed and validating accessors.
 *
 * <p>A label names one of several arguments in error messages: "must have quorum > 0" instead of
 * "must be > 0".
 */
final class Arguments {

  private final List<String> words;

  /** Receives warnings about non-canonical numbers. If absent, such numbers are errors. */
  private final Optional<Consumer<BadValue>> slips;

  /** Wraps byte strings; see {@link Words}. */
  Arguments(List<String> words) {
    this(words, Optional.empty());
  }

  private Arguments(List<String> words, Optional<Consumer<BadValue>> slips) {
    this.words = words;
    this.slips = slips;
  }

  /** Returns a copy that accepts a {@link LooseNumber} with a warning. */
  Arguments forgiving(Consumer<BadValue> warnings) {
    return new Arguments(words, Optional.of(warnings));
  }

  /** Wraps decoded text. */
  static Arguments ofText(List<String> words) {
    return new Arguments(words.stream().map(Words::toBytes).toList());
  }

  int count() {
    return words.size();
  }

  Arguments from(int index) {
    return new Arguments(words.subList(index, words.size()), slips);
  }

  void requireCount(int least, int most, String form) throws BadValue {
    if (words.size() < least || words.size() > most) {
      String count = words.size() == 1 ? "1 argument" : words.size() + " arguments";
      String hint = words.size() <= most ? "" : hint();
      throw new BadValue("takes " + form + ": got " + count + hint);
    }
  }

  private String hint() {
    if (words.get(0).equals("=")) {
      return " (remove the '=')";
    }
    boolean comment = words.stream().skip(1).anyMatch(word -> word.startsWith("#"));
    return comment ? " (a comment needs a line of its own)" : " (a value with spaces needs quotes)";
  }

  String text(int index) throws BadValue {
    String bytes = words.get(index);
    return Words.toText(bytes).orElseThrow(() -> new BadValue("must be UTF-8 text", bytes));
  }

  List<String> texts() throws BadValue {
    List<String> all = new ArrayList<>();
    for (int i = 0; i < words.size(); i++) {
      all.add(text(i));
    }
    return all;
  }

  /** A value that need not be UTF-8, such as a password. */
  String value(int index) {
    return Words.toAnyText(words.get(index));
  }

  List<String> values() {
    return words.stream().map(Words::toAnyText).toList();
  }

  /**
   * Splits a single quoted argument into several, as Redis does for {@code bind "127.0.0.1 -::1"}.
   */
  Arguments unquoted() {
    Optional<List<String>> within =
        words.size() == 1 ? Words.split(words.get(0)) : Optional.empty();
    return within.filter(all -> !all.isEmpty()).map(Arguments::new).orElse(this);
  }

  /** A text without control characters. */
  String line(int index, String label) throws BadValue {
    String text = text(index);
    if (text.codePoints().anyMatch(Character::isISOControl)) {
      String where = label.isEmpty() ? "" : " in its " + label;
      throw new BadValue("must have no control character" + where, text);
    }
    return text;
  }

  /** The path of a readable file; empty for an empty argument. */
  Optional<String> readableFile(int index, Path directory) throws BadValue {
    String name = line(index, "");
    if (!name.isEmpty() && !Files.isReadable(directory.resolve(name))) {
      throw new BadValue(ThisMachine.NOT_READABLE, name);
    }
    return name.isEmpty() ? Optional.empty() : Optional.of(name);
  }

  /** The name of a command. */
  String name(int index, String label) throws BadValue {
    String name = line(index, label);
    if (TextRule.isLonger(name, TextRule.LONGEST_NAME)) {
      String most = " of at most " + TextRule.LONGEST_NAME + " bytes";
      throw new BadValue(must(label) + "a name" + most, name);
    }
    return name;
  }

  long integer(int index, String label, long least, long most) throws BadValue {
    return integer(text(index), label, least, most, LooseNumber::count);
  }

  private long integer(
      String text,
      String label,
      long least,
      long most,
      Function<String, Optional<LooseNumber>> loosely)
      throws BadValue {
    BigInteger value = number(text, must(label), loosely);
    if (value.compareTo(BigInteger.valueOf(least)) < 0) {
      throw new BadValue(than(label) + (least == 1 ? "> 0" : ">= " + least), text);
    }
    if (value.compareTo(BigInteger.valueOf(most)) > 0) {
      throw new BadValue(than(label) + "<= " + most, text);
    }
    return value.longValue();
  }

  private BigInteger number(
      String text, String must, Function<String, Optional<LooseNumber>> loosely) throws BadValue {
    try {
      return wholeNumber(text, must);
    } catch (BadValue refusal) {
      Consumer<BadValue> warnings = slips.orElseThrow(() -> refusal);
      LooseNumber loose = loosely.apply(text).orElseThrow(() -> refusal);
      warnings.accept(BadValue.harmless(loose.rule(), text));
      return loose.value();
    }
  }

  /** Parses an optionally negative integer without leading zeros. */
  private static BigInteger wholeNumber(String text, String must) throws BadValue {
    int first = text.startsWith("-") ? 1 : 0;
    boolean digits = text.length() > first;
    for (int i = first; i < text.length(); i++) {
      digits &= text.charAt(i) >= '0' && text.charAt(i) <= '9';
    }
    boolean padded = text.length() - first > 1 && text.charAt(first) == '0';
    if (!digits || padded) {
      String form = digits ? "a whole number without leading zeros" : "a whole number";
      throw new BadValue(must + form, text);
    }
    return new BigInteger(text);
  }

  /** An integer from {@code least} to 2^31 - 1, the range that Redis accepts. */
  int natural(int index, int least) throws BadValue {
    return (int) integer(index, "", least, Integer.MAX_VALUE);
  }

  int millis(int index, int least) throws BadValue {
    return (int) integer(text(index), "", least, Integer.MAX_VALUE, LooseNumber::millis);
  }

  int port(int index, String label) throws BadValue {
    return (int) integer(index, label, 0, 65535);
  }

  boolean yesNo(int index) throws BadValue {
    return isFirst(text(index), "yes", "no");
  }

  /** Whether the only argument is {@code one} rather than {@code other}, ignoring case. */
  boolean isFirst(String one, String other) throws BadValue {
    return isFirst(value(0), one, other);
  }

  private static boolean isFirst(String value, String one, String other) throws BadValue {
    if (!value.equalsIgnoreCase(one) && !value.equalsIgnoreCase(other)) {
      throw new BadValue("must be " + one + " or " + other, value);
    }
    return value.equalsIgnoreCase(one);
  }

  /** One of several keywords, ignoring case. */
  String choice(int index, List<String> choices) throws BadValue {
    String chosen = text(index).toLowerCase(Locale.ROOT);
    if (!choices.contains(chosen)) {
      throw new BadValue("must be one of " + String.join(", ", choices), text(index));
    }
    return chosen;
  }

  <E extends Enum<E>> E choice(int index, E[] values) throws BadValue {
    List<String> names = Stream.of(values).map(v -> v.name().toLowerCase(Locale.ROOT)).toList();
    return values[names.indexOf(choice(index, names))];
  }

  String address(int index, String label) throws BadValue {
    String text = text(index);
    return IpLiteral.canonical(text)
        .orElseThrow(() -> new BadValue(must(label) + "a literal IPv4 or IPv6 address", text));
  }

  /** A literal address or a host name. */
  String host(int index, String label) throws BadValue {
    String text = text(index);
    return HostName.canonical(text)
        .orElseThrow(
            () -> new BadValue(must(label) + "an IPv4 or IPv6 address or a host name", text));
  }

  /** An address and the port after it. */
  Endpoint endpoint(int index) throws BadValue {
    return new Endpoint(host(index, "address"), port(index + 1, "port"));
  }

  /** An amount of memory: a number and, in any case, one of b, k, kb, m, mb, g, gb. */
  long memory(int index) throws BadValue {
    String text = text(index);
    if (!text.matches("(?i)[0-9]{1,18}(b|[kmg]b?)?")) {
      throw new BadValue("must have a size such as 512, 64mb or 1gb", text);
    }
    try {
      return LongSetting.bytes(text);
    } catch (NumberFormatException e) {
      throw new BadValue("must have a size of less than 2^63 bytes", text);
    }
  }

  /**
   * An epoch up to {@link Epoch#MAX}. Elections cannot reach a higher one, but older Redis versions
   * adopt any epoch that a peer claims, after which no election can exceed it.
   */
  Epoch epoch(int index) throws BadValue {
    String text = text(index);
    BigInteger value = number(text, must(""), LooseNumber::count);
    if (value.signum() < 0 || value.compareTo(BigInteger.valueOf(Epoch.MAX)) > 0) {
      throw new BadValue(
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

  private static String must(String label) {
    return label.isEmpty() ? "must be " : "must have as " + label + " ";
  }

  private static String than(String label) {
    return label.isEmpty() ? "must be " : "must have " + label + " ";
  }
}
