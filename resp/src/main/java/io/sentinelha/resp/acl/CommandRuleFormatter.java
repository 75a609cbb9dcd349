package io.sentinelha.resp.acl;

import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.spec.AclCategory;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Formats a selector's allowed commands as a short list of ACL rules. It starts from {@code +@all}
 * or {@code -@all}, adds categories while they match more commands than they miss, and lists the
 * remaining commands individually.
 *
 * @see "redis: src/acl.c, ACLDescribeSelectorCommandRules"
 */
final class CommandRuleFormatter {

  private final SelectorRuleParser reader;

  /** What the rules so far would allow. */
  private final AclSelector built = new AclSelector(false);

  /** The target commands that the categories so far do not cover. */
  private final AclSelector rest;

  private final AclSelector wanted;
  private final List<String> rules = new ArrayList<>();

  private CommandRuleFormatter(SelectorRuleParser reader, AclSelector wanted) {
    this.reader = reader;
    this.wanted = wanted;
    this.rest = wanted.copy();
  }

  static String of(SelectorRuleParser reader, AclSelector wanted) {
    CommandRuleFormatter rules = new CommandRuleFormatter(reader, wanted);
    rules.write();
    return String.join(" ", rules.rules);
  }

  private void write() {
    boolean additive = !wanted.futureCommands;
    add(additive ? "-@all" : "+@all");
    Set<AclCategory> applied = EnumSet.noneOf(AclCategory.class);
    for (AclCategory next = best(additive, applied); next != null; next = best(additive, applied)) {
      add((additive ? "+@" : "-@") + next.word());
      reader.apply(rest, (additive ? "-@" : "+@") + next.word());
      applied.add(next);
    }
    reader.table().withSubcommands().forEach(this::single);
  }

  private void add(String rule) {
    reader.apply(built, rule);
    rules.add(rule);
  }

  /** The category that fits best: fewest wrong commands, then most right ones. */
  private @Nullable AclCategory best(boolean additive, Set<AclCategory> applied) {
    AclCategory best = null;
    int fewest = Integer.MAX_VALUE;
    int most = 0;
    for (AclCategory category : AclCategory.values()) {
      if (applied.contains(category)) {
        continue;
      }
      int[] counts = new int[2];
      for (Command command : reader.table().in(category)) {
        counts[rest.commands.get(command.number()) == additive ? 0 : 1]++;
      }
      int same = counts[0];
      int different = counts[1];
      if (same > different && (different < fewest || (different == fewest && same > most))) {
        best = category;
        fewest = different;
        most = same;
      }
    }
    return best;
  }

  private void single(Command command) {
    boolean want = wanted.commands.get(command.number());
    if (want != built.commands.get(command.number())) {
      rules.add((want ? "+" : "-") + command.fullName());
      built.set(command, want);
    }
    if (!want) {
      for (String word : wanted.firstArguments.getOrDefault(command, List.of())) {
        rules.add("+" + command.fullName() + "|" + word.toLowerCase(Locale.ROOT));
      }
    }
  }
}
