package io.sentinelha.resp.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.docs.CommandDocs;
import io.sentinelha.resp.server.spec.AclCategory;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.resp.server.spec.KeySpec;
import io.sentinelha.resp.server.stats.CommandStats;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A command's metadata, handler and statistics. The metadata comes from one line of a command
 * table; see {@link #parse}.
 */
public final class Command {

  private static final int MIN_COLUMNS = 11;
  private static final int MAX_COLUMNS = 13;

  private final String name;
  private final byte[] nameBytes;
  private final String fullName;
  private final @Nullable String container;
  private final int arity;
  private final Set<CommandFlag> flags;
  private final List<Integer> legacyKeys;
  private final List<KeySpec> keys;
  private final boolean accessesValues;
  private final Set<AclCategory> categories;
  private final List<String> tips;
  private final CommandDocs docs;
  private final Map<String, Command> subcommands = new LinkedHashMap<>();
  private Command[] inOrder = {};
  private @Nullable CommandHandler handler;

  /** Assigned by {@link CommandTable}. */
  int number;

  final CommandStats stats = new CommandStats();

  private Command(String[] columns) {
    int blank = columns[0].indexOf(' ');
    fullName = columns[0].replace(' ', '|');
    name = columns[0].substring(blank + 1);
    nameBytes = name.getBytes(ISO_8859_1);
    container = blank < 0 ? null : columns[0].substring(0, blank);
    arity = Integer.parseInt(columns[1]);
    flags = EnumSet.noneOf(CommandFlag.class);
    words(columns[2])
        .forEach(word -> flags.add(CommandFlag.valueOf(word.toUpperCase(Locale.ROOT))));
    legacyKeys = Arrays.stream(columns[3].split(" ")).map(Integer::valueOf).toList();
    keys =
        columns[4].isEmpty()
            ? List.of()
            : Arrays.stream(columns[4].split("; ")).map(KeySpec::parse).toList();
    accessesValues = keys.stream().anyMatch(key -> key.flags().contains("access"));
    Set<AclCategory> all = EnumSet.noneOf(AclCategory.class);
    words(columns[5]).forEach(word -> all.add(AclCategory.named(word).orElseThrow()));
    all.addAll(implied(all.contains(AclCategory.SCRIPTING)));
    categories = Collections.unmodifiableSet(all);
    tips = words(columns[6]);
    docs = CommandDocs.of(Arrays.asList(columns).subList(7, columns.length));
  }

  /**
   * Parses a line of a command table. The columns, separated by {@code |}, are: name ({@code
   * container name} for a subcommand), arity, flags, legacy first key, last key and step, key
   * specifications, ACL categories not implied by flags, tips, and those of {@link CommandDocs#of}.
   * Key specifications are separated by {@code ;}, and other lists by spaces.
   */
  static Command parse(String line) {
    String[] columns = line.split("\\|", -1);
    if (columns.length < MIN_COLUMNS || columns.length > MAX_COLUMNS) {
      throw new IllegalArgumentException(
          "expected " + MIN_COLUMNS + " to " + MAX_COLUMNS + " columns: " + line);
    }
    return new Command(columns);
  }

  private static List<String> words(String column) {
    return Arrays.stream(column.split(" ")).filter(word -> !word.isEmpty()).toList();
  }

  /** The ACL categories that the flags imply. A read-only script is not in {@code @read}. */
  private Set<AclCategory> implied(boolean script) {
    Set<AclCategory> all = EnumSet.noneOf(AclCategory.class);
    all.add(has(CommandFlag.FAST) ? AclCategory.FAST : AclCategory.SLOW);
    if (has(CommandFlag.WRITE)) {
      all.add(AclCategory.WRITE);
    }
    if (has(CommandFlag.READONLY) && !script) {
      all.add(AclCategory.READ);
    }
    if (has(CommandFlag.ADMIN)) {
      all.add(AclCategory.ADMIN);
      all.add(AclCategory.DANGEROUS);
    }
    if (has(CommandFlag.PUBSUB)) {
      all.add(AclCategory.PUBSUB);
    }
    if (has(CommandFlag.BLOCKING)) {
      all.add(AclCategory.BLOCKING);
    }
    return all;
  }

  /** The lowercase name, without the container for a subcommand. */
  public String name() {
    return name;
  }

  /** The lowercase name; {@code container|name} for a subcommand. */
  public String fullName() {
    return fullName;
  }

  public boolean isSubcommand() {
    return container != null;
  }

  @Nullable String container() {
    return container;
  }

  /**
   * The argument count including the name: exact if positive, otherwise at least {@code -arity}.
   */
  public int arity() {
    return arity;
  }

  public boolean acceptsArgumentCount(int count) {
    return arity < 0 ? count >= -arity : count == arity;
  }

  public CommandError wrongArity() {
    return CommandError.of("ERR wrong number of arguments for '" + fullName + "' command");
  }

  /** In the order of COMMAND INFO. */
  public Set<CommandFlag> flags() {
    return Collections.unmodifiableSet(flags);
  }

  public boolean has(CommandFlag flag) {
    return flags.contains(flag);
  }

  public List<Integer> legacyKeys() {
    return legacyKeys;
  }

  public List<KeySpec> keys() {
    return keys;
  }

  /** Whether it returns or copies stored data, according to its key specifications. */
  public boolean accessesValues() {
    return accessesValues;
  }

  public Set<AclCategory> categories() {
    return categories;
  }

  public List<String> tips() {
    return tips;
  }

  public CommandDocs docs() {
    return docs;
  }

  public List<Command> subcommands() {
    return List.copyOf(subcommands.values());
  }

  public boolean isContainer() {
    return !subcommands.isEmpty();
  }

  public CommandStats stats() {
    return stats;
  }

  void add(Command subcommand) {
    subcommands.put(subcommand.name, subcommand);
    inOrder = subcommands.values().toArray(Command[]::new);
  }

  public @Nullable Command subcommand(Args args) {
    if (args.count() > 1) {
      int length = args.length(1);
      for (Command sub : inOrder) { // A linear search is fast: most names differ in length.
        if (sub.nameBytes.length == length
            && CommandTable.isNamed(sub.nameBytes, args.buffer(), args.start(1), length)) {
          return sub;
        }
      }
    }
    return null;
  }

  public @Nullable Command subcommand(String lowerCaseName) {
    return subcommands.get(lowerCaseName);
  }

  void handler(CommandHandler code) {
    if (handler != null) {
      throw new IllegalStateException(fullName() + " has two handlers");
    }
    handler = code;
  }

  public boolean hasHandler() {
    return handler != null;
  }

  CommandHandler handler() {
    if (handler == null) {
      throw new IllegalStateException(fullName() + " has no handler");
    }
    return handler;
  }

  @Override
  public String toString() {
    return fullName();
  }

  /** The zero-based index among all commands and subcommands of the table. */
  public int number() {
    return number;
  }

  /** Whether it runs a script or a function. */
  public boolean isScript() {
    return has(CommandFlag.NO_MANDATORY_KEYS);
  }
}
