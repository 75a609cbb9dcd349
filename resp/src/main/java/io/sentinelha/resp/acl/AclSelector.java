package io.sentinelha.resp.acl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.Glob;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.resp.server.spec.KeySpec;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An ACL selector: a set of allowed commands, keys and channels. One selector must allow a request
 * in full. Built by {@link SelectorRuleParser}.
 */
final class AclSelector {

  /** Commands whose first argument is a channel. */
  private static final Set<String> PUBLISHING = Set.of("publish", "spublish");

  /** Commands whose arguments are all channels or channel patterns. */
  private static final Set<String> SUBSCRIBING = Set.of("subscribe", "ssubscribe", "psubscribe");

  boolean allKeys;
  boolean allChannels;

  /** If set, {@link #commands} need not be consulted. */
  boolean allCommands;

  /** Whether commands that do not exist yet would be allowed. */
  boolean futureCommands;

  /** By {@link Command#number}. */
  final BitSet commands = new BitSet();

  /** Commands that are allowed with certain first arguments only. No list is ever changed. */
  final Map<Command, List<String>> firstArguments = new HashMap<>();

  final Map<String, KeyPattern> keys = new LinkedHashMap<>(2);
  final Map<String, Glob> channels = new LinkedHashMap<>(2);

  AclSelector(boolean allChannels) {
    this.allChannels = allChannels;
  }

  AclSelector copy() {
    AclSelector copy = new AclSelector(allChannels);
    copy.allKeys = allKeys;
    copy.allCommands = allCommands;
    copy.futureCommands = futureCommands;
    copy.commands.or(commands);
    copy.firstArguments.putAll(firstArguments);
    copy.keys.putAll(keys);
    copy.channels.putAll(channels);
    return copy;
  }

  boolean allowsEverything() {
    return allCommands && allKeys && allChannels;
  }

  /** Allows or forbids a command with its subcommands. */
  void set(Command command, boolean allow) {
    setOne(command, allow);
    firstArguments.remove(command);
    if (command.isContainer()) {
      command.subcommands().forEach(sub -> setOne(sub, allow));
    }
  }

  private void setOne(Command command, boolean allow) {
    if (allow) {
      commands.set(command.number());
    } else {
      commands.clear(command.number());
      allCommands = false;
    }
  }

  void addFirstArgument(Command command, String argument) {
    List<String> words = new ArrayList<>(firstArguments.getOrDefault(command, List.of()));
    if (words.stream().noneMatch(argument::equalsIgnoreCase)) {
      words.add(argument);
    }
    firstArguments.put(command, words);
  }

  /** Whether the command is allowed, whatever its first argument. */
  boolean allows(Command command) {
    return allCommands || commands.get(command.number());
  }

  /** Null if the request is allowed. */
  @Nullable AclDenial check(Command command, Args args) {
    if (!allows(command) && !command.has(CommandFlag.NO_AUTH) && !hasFirstArgument(command, args)) {
      return new AclDenial(AclDenial.Kind.COMMAND, command.fullName(), 0);
    }
    AclDenial denial = allKeys ? null : checkKeys(command, args);
    return denial != null || allChannels ? denial : checkChannels(command, args);
  }

  private boolean hasFirstArgument(Command command, Args args) {
    List<String> words = firstArguments.get(command);
    return words != null
        && args.count() > 1
        && words.contains(args.text(1).toLowerCase(Locale.ROOT));
  }

  private @Nullable AclDenial checkKeys(Command command, Args args) {
    for (KeySpec spec : command.keys()) {
      List<Integer> positions = spec.isKey() ? spec.positions(command.name(), args) : null;
      if (positions == null) {
        continue; // The command itself rejects a malformed request.
      }
      KeyAccess use = KeyAccess.of(command, spec, args);
      for (int position : positions) {
        if (spec.isPatterns() ? !allowsAllKeys(use) : !allowsKey(args.value(position), use)) {
          return new AclDenial(AclDenial.Kind.KEY, args.latin(position), position);
        }
      }
    }
    return null;
  }

  private boolean allowsKey(Bytes key, KeyAccess use) {
    return keys.values().stream().anyMatch(pattern -> pattern.allows(key, use));
  }

  private boolean allowsAllKeys(KeyAccess use) {
    return keys.values().stream().anyMatch(pattern -> pattern.allowsAll(use));
  }

  private @Nullable AclDenial checkChannels(Command command, Args args) {
    boolean onlyFirst = PUBLISHING.contains(command.name());
    if (!onlyFirst && !SUBSCRIBING.contains(command.name())) {
      return null;
    }
    boolean pattern = command.name().equals("psubscribe");
    int end = onlyFirst ? Math.min(2, args.count()) : args.count();
    for (int i = 1; i < end; i++) {
      if (!allowsChannel(args.value(i), pattern)) {
        return new AclDenial(AclDenial.Kind.CHANNEL, args.latin(i), i);
      }
    }
    return null;
  }

  /** Whether the channel is allowed. A PSUBSCRIBE pattern must match a rule literally. */
  boolean allowsChannel(Bytes channel, boolean pattern) {
    if (allChannels) {
      return true;
    }
    return pattern
        ? channels.containsKey(new String(channel.toArray(), ISO_8859_1))
        : channels.values().stream().anyMatch(glob -> glob.matches(channel));
  }

  // --- Formatting ---

  /** The key rules, such as {@code ~k* %R~r*}. */
  String keyRules() {
    return allKeys
        ? "~*"
        : keys.values().stream().map(KeyPattern::rule).collect(Collectors.joining(" "));
  }

  /** The channel rules, such as {@code &ch*}. */
  String channelRules() {
    return allChannels
        ? "&*"
        : channels.keySet().stream().map(text -> "&" + text).collect(Collectors.joining(" "));
  }

  /** All rules of the selector, given the output of {@link CommandRuleFormatter}. */
  String rules(String commandRules) {
    List<String> parts = new ArrayList<>();
    parts.add(keyRules());
    if (!allChannels) {
      parts.add("resetchannels");
    }
    parts.add(channelRules());
    parts.add(commandRules);
    parts.removeIf(String::isEmpty);
    return String.join(" ", parts);
  }
}
