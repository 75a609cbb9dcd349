package io.sentinelha.quorum.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses what the values of this package write with {@code toString}, as found in commands, INFO
 * and files. Each method returns empty for any other text.
 */
public final class ViewText {

  private static final String NUMBER = "(\\d{1,19})";
  private static final Pattern TERM = Pattern.compile(NUMBER + "\\." + NUMBER);
  private static final Pattern RANK = Pattern.compile(NUMBER + "/" + TERM + "\\." + NUMBER);
  private static final Pattern MEMBER = Pattern.compile("(\\w{1,40})@([!-~&&[^,;@]]{1,300})");

  private ViewText() {}

  public static Optional<Term> term(String text) {
    return numbers(TERM, text).map(n -> new Term(n[0], n[1]));
  }

  public static Optional<Rank> rank(String text) {
    return numbers(RANK, text).map(n -> new Rank(n[0], new Term(n[1], n[2]), n[3]));
  }

  public static Optional<Member> member(String text) {
    Matcher parts = MEMBER.matcher(text);
    return parts.matches()
        ? Optional.of(new Member(parts.group(1), parts.group(2)))
        : Optional.empty();
  }

  /** {@code ERA/EPOCH.NONCE.VERSION}, then {@code ;K,ID@ADDRESS,...} for each replica set. */
  public static Optional<View> view(String text) {
    List<String> parts = List.of(text.split(";", -1));
    List<ReplicaSet> sets = parts.stream().skip(1).flatMap(p -> replicaSet(p).stream()).toList();
    return numbers(RANK, parts.get(0))
        .filter(n -> !sets.isEmpty() && sets.size() == parts.size() - 1)
        .map(n -> new View(n[0], new Term(n[1], n[2]), n[3], sets));
  }

  private static Optional<ReplicaSet> replicaSet(String text) {
    List<String> parts = List.of(text.split(",", -1));
    List<Member> members = new ArrayList<>();
    parts.stream().skip(1).forEach(part -> member(part).ifPresent(members::add));
    return parts.get(0).matches("[1-9]\\d{0,8}") && members.size() == parts.size() - 1
        ? Optional.of(new ReplicaSet(Integer.parseInt(parts.get(0)), members))
        : Optional.empty();
  }

  private static Optional<long[]> numbers(Pattern form, String text) {
    Matcher parts = form.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    long[] numbers = new long[parts.groupCount()];
    try {
      for (int i = 0; i < numbers.length; i++) {
        numbers[i] = Long.parseLong(parts.group(i + 1));
      }
    } catch (NumberFormatException tooLarge) {
      return Optional.empty();
    }
    return Optional.of(numbers);
  }
}
