package io.sentinelha.resp.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.server.spec.AclCategory;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The commands of a server, with case-insensitive lookup that does not allocate. */
public final class CommandTable {

  private final Map<String, Command> byName = new TreeMap<>();

  /** The names given by {@code rename-command}. An empty name disables the command. */
  private final Map<Command, String> renamed = new HashMap<>();

  private Command[] index = new Command[0];
  private byte[][] names = {};
  private int mask;
  private int count;
  private final Map<AclCategory, List<Command>> byCategory = new EnumMap<>(AclCategory.class);

  CommandTable() {}

  /** Loads a table without handlers, for metadata only. */
  public static CommandTable of(Class<?> beside, String resource) {
    CommandTable table = new CommandTable();
    table.read(beside, resource);
    return table;
  }

  void read(Class<?> beside, String resource) {
    try (InputStream in = beside.getResourceAsStream(resource)) {
      if (in == null) {
        throw new IllegalStateException("no resource " + resource + " beside " + beside);
      }
      new String(in.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .forEach(line -> add(Command.parse(line)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void add(Command command) {
    String container = command.container();
    if (container == null) {
      if (byName.put(command.name(), command) != null) {
        throw new IllegalStateException("duplicate command " + command.name());
      }
    } else {
      Command parent = byName.get(container);
      if (parent == null) {
        throw new IllegalStateException(command + " is declared before its container command");
      }
      parent.add(command);
    }
    command.number = count++;
    for (AclCategory category : command.categories()) {
      byCategory.computeIfAbsent(category, key -> new ArrayList<>()).add(command);
    }
    index = new Command[0];
  }

  /**
   * Applies {@code rename-command}.
   *
   * @param newName empty to disable the command
   * @throws IllegalArgumentException with a message for the operator
   */
  public void rename(String oldName, String newName) {
    String old = oldName.toLowerCase(Locale.ROOT);
    Command command = renamedTo(old).orElse(byName.get(old));
    if (command == null) {
      throw new IllegalArgumentException("No such command in rename-command");
    }
    String lower = newName.toLowerCase(Locale.ROOT);
    if (!lower.isEmpty() && isTaken(lower)) {
      throw new IllegalArgumentException("Target command name already exists");
    }
    renamed.put(command, lower);
    index = new Command[0];
  }

  private boolean isTaken(String name) {
    Command own = byName.get(name);
    return renamed.containsValue(name) || (own != null && !renamed.containsKey(own));
  }

  private String calledName(Command command) {
    return renamed.getOrDefault(command, command.name());
  }

  /** Finds a command by its original name or {@code container|name}, ignoring case. */
  public @Nullable Command named(String fullName) {
    String lower = fullName.toLowerCase(Locale.ROOT);
    int bar = lower.indexOf('|');
    if (bar < 0) {
      return byName.get(lower);
    }
    Command parent = byName.get(lower.substring(0, bar));
    return parent == null ? null : parent.subcommand(lower.substring(bar + 1));
  }

  /** As {@link #named}, but by the name after renaming. Returns null for a disabled command. */
  public @Nullable Command called(String fullName) {
    String[] parts = fullName.toLowerCase(Locale.ROOT).split("\\|", 2);
    Command top = renamedTo(parts[0]).orElse(byName.get(parts[0]));
    if (top == null || !calledName(top).equals(parts[0])) {
      return null;
    }
    return parts.length == 1 ? top : top.subcommand(parts[1]);
  }

  /** The top-level commands that are not disabled. */
  public List<Command> callable() {
    return byName.values().stream().filter(each -> !calledName(each).isEmpty()).toList();
  }

  private Optional<Command> renamedTo(String name) {
    return renamed.entrySet().stream()
        .filter(entry -> !name.isEmpty() && entry.getValue().equals(name))
        .map(Map.Entry::getKey)
        .findAny();
  }

  /** The number of commands and subcommands. */
  public int count() {
    return count;
  }

  public List<Command> in(AclCategory category) {
    return Collections.unmodifiableList(byCategory.getOrDefault(category, List.of()));
  }

  /** The top-level commands, sorted by name. */
  public List<Command> all() {
    return List.copyOf(byName.values());
  }

  /** The top-level commands sorted by name, each followed by its subcommands. */
  public List<Command> withSubcommands() {
    List<Command> all = new ArrayList<>(count);
    for (Command command : byName.values()) {
      all.add(command);
      all.addAll(command.subcommands());
    }
    return all;
  }

  /** Finds the top-level command of a request. */
  public @Nullable Command find(Args args) {
    if (index.length == 0) {
      build();
    }
    byte[] bytes = args.buffer();
    int start = args.start(0);
    int length = args.length(0);
    for (int at = hash(bytes, start, length) & mask; ; at = (at + 1) & mask) {
      Command command = index[at];
      if (command == null || isNamed(names[at], bytes, start, length)) {
        return command;
      }
    }
  }

  /**
   * As {@link #find}, for a replicated or logged request. It also accepts the original name of a
   * renamed command, because a server generates some requests itself.
   */
  public @Nullable Command findReplicated(Args args) {
    Command command = find(args);
    return command != null ? command : byName.get(args.text(0).toLowerCase(Locale.ROOT));
  }

  /** Finds the command or subcommand of a request, without checking the arity. */
  public @Nullable Command of(Args request) {
    Command command = find(request);
    if (command == null || !command.isContainer() || request.count() < 2) {
      return command;
    }
    return command.subcommand(request);
  }

  private void build() {
    int size = Integer.highestOneBit(byName.size() + 1) * 8;
    mask = size - 1;
    Command[] slots = new Command[size];
    byte[][] slotNames = new byte[size][];
    for (Command command : byName.values()) {
      byte[] name = calledName(command).getBytes(ISO_8859_1);
      if (name.length == 0) {
        continue;
      }
      int at = hash(name, 0, name.length) & mask;
      while (slots[at] != null) {
        at = (at + 1) & mask;
      }
      slots[at] = command;
      slotNames[at] = name;
    }
    names = slotNames;
    index = slots;
  }

  private static int hash(byte[] name, int from, int length) {
    int hash = length;
    for (int i = from; i < from + length; i++) {
      hash = 31 * hash + (name[i] | 0x20);
    }
    return hash ^ (hash >>> 7);
  }

  static boolean isNamed(byte[] lower, byte[] bytes, int from, int length) {
    if (lower.length != length) {
      return false;
    }
    for (int i = 0; i < length; i++) {
      int c = bytes[from + i];
      if (lower[i] != (c >= 'A' && c <= 'Z' ? c + 32 : c)) {
        return false;
      }
    }
    return true;
  }

  /** The names of declared commands that have no handler. */
  List<String> withoutHandler() {
    return withSubcommands().stream()
        .filter(command -> !command.hasHandler() && !command.isContainer())
        .map(Command::fullName)
        .toList();
  }
}
