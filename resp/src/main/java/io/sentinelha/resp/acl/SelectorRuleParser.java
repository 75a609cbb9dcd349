package io.sentinelha.resp.acl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.Glob;
import io.sentinelha.resp.lines.NewerCommands;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandTable;
import io.sentinelha.resp.server.spec.AclCategory;
import java.util.Locale;

/**
 * Parses ACL rules for commands, keys and channels, such as {@code +get}, {@code -@write}, {@code
 * %R~key*} and {@code &channel}. An invalid rule throws {@link IllegalArgumentException} with
 * Redis's message.
 *
 * @see "redis: src/acl.c, ACLSetSelector"
 */
record SelectorRuleParser(CommandTable table) {

  static final String NO_ROLES =
      "ACL roles are not supported: give each user the rules of its roles, in parentheses";

  private static final String UNKNOWN = "Unknown command or category name in ACL";
  private static final String SYNTAX = "Syntax error";

  /**
   * Applies a rule.
   *
   * @param rule one character per byte
   */
  void apply(AclSelector selector, String rule) {
    switch (rule.toLowerCase(Locale.ROOT)) {
      case "allkeys", "~*" -> {
        selector.allKeys = true;
        selector.keys.clear();
      }
      case "resetkeys" -> {
        selector.allKeys = false;
        selector.keys.clear();
      }
      case "allchannels", "&*" -> {
        selector.allChannels = true;
        selector.channels.clear();
      }
      case "resetchannels" -> {
        selector.allChannels = false;
        selector.channels.clear();
      }
      case "allcommands", "+@all" -> setAllCommands(selector, true);
      case "nocommands", "-@all" -> setAllCommands(selector, false);
      case "alldbs" -> {} // Valkey 9.1 writes this for users without database limits.
      default -> other(selector, rule);
    }
  }

  private void setAllCommands(AclSelector selector, boolean allow) {
    selector.commands.set(0, table.count(), allow);
    selector.allCommands = allow;
    selector.futureCommands = allow;
    selector.firstArguments.clear();
  }

  private void other(AclSelector selector, String rule) {
    char first = rule.isEmpty() ? ' ' : rule.charAt(0);
    boolean category = rule.length() > 1 && rule.charAt(1) == '@';
    switch (first) {
      case '~', '%' -> key(selector, rule);
      case '&' -> channel(selector, rule);
      case '+', '-' -> {
        if (isNewerRedisCommand(rule.substring(1))) {
          return;
        }
        if (category) {
          category(selector, rule.substring(2), first == '+');
        } else if (first == '+') {
          allow(selector, rule.substring(1));
        } else {
          selector.set(command(rule.substring(1)), false);
        }
      }
      default ->
          throw new IllegalArgumentException(
              rule.matches("(?i)role=.*|resetroles") ? NO_ROLES : SYNTAX);
    }
  }

  private boolean isNewerRedisCommand(String name) {
    return NewerCommands.has(name) && table.named(name) == null;
  }

  private static void key(AclSelector selector, String rule) {
    if (selector.allKeys) {
      throw new IllegalArgumentException(
          "Adding a pattern after the * pattern (or the 'allkeys' flag) is not valid and does not"
              + " have any effect. Try 'resetkeys' to start with an empty list of patterns");
    }
    boolean read = rule.charAt(0) == '~';
    boolean write = read;
    int at = 1;
    if (rule.charAt(0) == '%') {
      for (; at < rule.length() && rule.charAt(at) != '~'; at++) {
        char letter = Character.toUpperCase(rule.charAt(at));
        if ((letter != 'R' || read) && (letter != 'W' || write)) {
          throw new IllegalArgumentException(SYNTAX);
        }
        read |= letter == 'R';
        write |= letter == 'W';
      }
      if (!read && !write) {
        throw new IllegalArgumentException(SYNTAX);
      }
      at = Math.min(at + 1, rule.length());
    }
    String text = requireNoWhitespace(rule.substring(at));
    selector.keys.merge(text, KeyPattern.of(text, read, write), KeyPattern::with);
  }

  private static void channel(AclSelector selector, String rule) {
    if (selector.allChannels) {
      throw new IllegalArgumentException(
          "Adding a pattern after the * pattern (or the 'allchannels' flag) is not valid and does"
              + " not have any effect. Try 'resetchannels' to start with an empty list of"
              + " channels");
    }
    String text = requireNoWhitespace(rule.substring(1));
    selector.channels.putIfAbsent(text, Glob.of(Bytes.of(text.getBytes(ISO_8859_1))));
  }

  private static String requireNoWhitespace(String text) {
    if (Acl.hasSpaces(text)) {
      throw new IllegalArgumentException(SYNTAX);
    }
    return text;
  }

  private Command command(String name) {
    Command command = table.named(name);
    if (command == null) {
      throw new IllegalArgumentException(UNKNOWN);
    }
    return command;
  }

  private void allow(AclSelector selector, String name) {
    int bar = name.lastIndexOf('|');
    if (bar < 0) {
      selector.set(command(name), true);
      return;
    }
    Command parent = command(name.substring(0, bar));
    String word = name.substring(bar + 1);
    if (parent.isSubcommand()) {
      throw new IllegalArgumentException("Allowing first-arg of a subcommand is not supported");
    }
    if (word.isEmpty()) {
      throw new IllegalArgumentException(SYNTAX);
    }
    if (parent.isContainer()) {
      selector.set(command(name), true);
    } else {
      selector.addFirstArgument(parent, word.toLowerCase(Locale.ROOT));
    }
  }

  private void category(AclSelector selector, String name, boolean allow) {
    AclCategory category =
        AclCategory.named(name).orElseThrow(() -> new IllegalArgumentException(UNKNOWN));
    table.in(category).forEach(command -> selector.set(command, allow));
  }
}
