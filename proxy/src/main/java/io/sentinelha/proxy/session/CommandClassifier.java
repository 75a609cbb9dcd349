package io.sentinelha.proxy.session;

import io.sentinelha.resp.RespValue;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Maps requests to their {@link CommandKind}. What reads, writes or blocks comes from the server's
 * reply to COMMAND. Looking up a name allocates nothing. Immutable.
 */
public final class CommandClassifier {
  /** The commands that a session treats in a way of its own, whatever their flags are. */
  private static final Map<String, CommandKind> SPECIAL = new HashMap<>();

  /** For commands whose flags say nothing, and for a server that refuses COMMAND. */
  private static final Map<String, CommandKind> ASSUMED = new HashMap<>();

  private static final Set<String> WITH_OPTIONS = Set.of("client", "script", "xread", "xreadgroup");
  private static final int MAX_NAME_LENGTH = 32;

  static {
    add(
        ASSUMED,
        CommandKind.READ,
        """
        bitcount bitfield_ro bitpos command dbsize dump echo exists expiretime
        geodist geohash geopos georadius_ro georadiusbymember_ro geosearch get getbit getrange
        hexists hexpiretime hget hgetall hkeys hlen hmget hpexpiretime hpttl hrandfield hstrlen
        httl hvals info lastsave lcs lindex llen lolwut lpos lrange mget object pexpiretime
        pfcount ping pttl pubsub randomkey role scard sdiff sinter sintercard sismember smembers
        smismember srandmember strlen substr sunion time ttl type xinfo xlen xpending
        xrange xrevrange zcard zcount zdiff zinter zintercard zlexcount zmscore zrandmember zrange
        zrangebylex zrangebyscore zrank zrevrange zrevrangebylex zrevrangebyscore zrevrank zscore
        zunion json.get json.mget json.type
        """);
    add(ASSUMED, CommandKind.COSTLY_READ, "keys sort_ro");
    add(
        ASSUMED,
        CommandKind.SIDE_EFFECT,
        """
        acl bgrewriteaof bgsave cluster commandlog config debug failover latency memory module
        publish replicaof replication save shutdown slaveof slowlog spublish
        """);
    add(SPECIAL, CommandKind.EVAL, "eval");
    add(SPECIAL, CommandKind.EVAL_RO, "eval_ro");
    add(SPECIAL, CommandKind.SCRIPT_CALL, "evalsha fcall");
    add(SPECIAL, CommandKind.COSTLY_READ, "evalsha_ro fcall_ro");
    add(SPECIAL, CommandKind.SCAN, "scan hscan sscan zscan");
    add(SPECIAL, CommandKind.MULTI, "multi");
    add(SPECIAL, CommandKind.EXEC, "exec");
    add(SPECIAL, CommandKind.DISCARD, "discard");
    add(SPECIAL, CommandKind.WATCH, "watch");
    add(SPECIAL, CommandKind.UNWATCH, "unwatch");
    add(
        SPECIAL,
        CommandKind.BLOCKING_WRITE,
        "blpop brpop brpoplpush blmove blmpop bzpopmin bzpopmax bzmpop");
    add(SPECIAL, CommandKind.WAIT, "wait waitaof");
    add(SPECIAL, CommandKind.LOGIN, "auth hello");
    add(SPECIAL, CommandKind.SETTING, "select readonly readwrite");
    add(SPECIAL, CommandKind.SETTING, "himport|prepare himport|discard himport|discardall");
    add(
        SPECIAL,
        CommandKind.SUBSCRIPTION,
        "subscribe psubscribe ssubscribe unsubscribe punsubscribe sunsubscribe");
    add(SPECIAL, CommandKind.RESET, "reset");
    add(SPECIAL, CommandKind.PASS_THROUGH, "monitor sync psync replconf");
    add(SPECIAL, CommandKind.QUIT, "quit");
    add(SPECIAL, CommandKind.HTTP, "post host:");
  }

  /** In use until a server has described its commands. */
  public static final CommandClassifier DEFAULT = new CommandClassifier(ASSUMED);

  /** By name, or by {@code name|subcommand}. */
  private final Map<String, CommandKind> byFullName;

  private final @Nullable String[] names;

  /** Null for a name whose kind depends on its arguments. */
  private final @Nullable CommandKind[] kinds;

  private CommandClassifier(Map<String, CommandKind> ordinary) {
    byFullName = new HashMap<>(ordinary);
    byFullName.putAll(SPECIAL);
    names = new String[Integer.highestOneBit(byFullName.size()) * 8];
    kinds = new CommandKind[names.length];
    byFullName.forEach(this::index);
    WITH_OPTIONS.forEach(name -> index(name, null));
    byFullName.keySet().stream()
        .filter(name -> name.contains("|"))
        .forEach(name -> index(name.substring(0, name.indexOf('|')), null));
  }

  /** Classifies by a server's reply to COMMAND, in RESP2. */
  public static CommandClassifier from(RespValue reply) {
    Map<String, CommandKind> kinds = new HashMap<>(ASSUMED);
    learn(reply, kinds);
    return new CommandClassifier(kinds);
  }

  private static void learn(RespValue commands, Map<String, CommandKind> into) {
    for (RespValue command : items(commands)) {
      List<RespValue> fields = items(command);
      if (fields.size() < 3) {
        continue;
      }
      String name = text(fields.get(0));
      List<String> flags = texts(fields.get(2));
      boolean blocks = flags.contains("blocking");
      if (flags.contains("write")) {
        into.put(name, blocks ? CommandKind.BLOCKING_WRITE : CommandKind.WRITE);
      } else if (flags.contains("readonly")) {
        boolean costly = fields.size() > 6 && texts(fields.get(6)).contains("@dangerous");
        into.put(
            name,
            blocks
                ? CommandKind.BLOCKING_READ
                : costly ? CommandKind.COSTLY_READ : CommandKind.READ);
      }
      if (fields.size() > 9) {
        learn(fields.get(9), into);
      }
    }
  }

  private static List<RespValue> items(RespValue value) {
    return value instanceof RespValue.Array array ? array.items() : List.of();
  }

  private static List<String> texts(RespValue value) {
    return items(value).stream().map(CommandClassifier::text).toList();
  }

  private static String text(RespValue value) {
    String text =
        value instanceof RespValue.Bulk bulk
            ? bulk.text()
            : value instanceof RespValue.SimpleString simple ? simple.text() : "";
    return text.toLowerCase(Locale.ROOT);
  }

  private static void add(Map<String, CommandKind> into, CommandKind kind, String names) {
    Arrays.stream(names.strip().split("\\s+")).forEach(name -> into.put(name, kind));
  }

  private void index(String name, @Nullable CommandKind kind) {
    int slot = name.hashCode() & (names.length - 1);
    while (names[slot] != null && !name.equals(names[slot])) {
      slot = (slot + 1) & (names.length - 1);
    }
    names[slot] = name;
    kinds[slot] = kind;
  }

  /** The kind of the command with this name; null if {@link #of} must see the arguments. */
  @Nullable CommandKind byName(StreamWindow window, long from, long length) {
    if (length > MAX_NAME_LENGTH) {
      return CommandKind.WRITE;
    }
    int hash = 0;
    for (int i = 0; i < length; i++) {
      hash = 31 * hash + lowerCase(window.at(from + i));
    }
    for (int slot = hash & (names.length - 1); ; slot = (slot + 1) & (names.length - 1)) {
      String name = names[slot];
      if (name == null) {
        return CommandKind.WRITE;
      }
      if (name.hashCode() == hash && name.length() == length && matches(name, window, from)) {
        return kinds[slot];
      }
    }
  }

  private static boolean matches(String name, StreamWindow window, long from) {
    for (int i = 0; i < name.length(); i++) {
      if (name.charAt(i) != lowerCase(window.at(from + i))) {
        return false;
      }
    }
    return true;
  }

  private static int lowerCase(byte b) {
    return b >= 'A' && b <= 'Z' ? b + ('a' - 'A') : b;
  }

  CommandKind of(List<String> args) {
    if (args.isEmpty()) {
      return CommandKind.EMPTY;
    }
    String name = keyword(args, 0);
    return switch (name) {
      case "client" -> ofClient(args);
      case "script" -> ofScript(args);
      case "xread" ->
          BlockingRequest.blockOption(args) < 0 ? CommandKind.READ : CommandKind.BLOCKING_READ;
      case "xreadgroup" ->
          BlockingRequest.blockOption(args) < 0 ? CommandKind.WRITE : CommandKind.BLOCKING_WRITE;
      default -> {
        CommandKind kind = byFullName.get(name + "|" + keyword(args, 1));
        yield kind != null ? kind : byFullName.getOrDefault(name, CommandKind.WRITE);
      }
    };
  }

  /**
   * Whether a request may publish or count subscribers, judged by its first two arguments. Any
   * unknown command may, and so may a module's, whose name has a dot by convention.
   */
  boolean concernsSubscribers(CommandKind kind, List<String> args) {
    String name = keyword(args, 0);
    return name.contains(".")
        || switch (kind) {
          case SIDE_EFFECT, EVAL, EVAL_RO, SCRIPT_CALL, COSTLY_READ, PASS_THROUGH -> true;
          case WRITE ->
              !byFullName.containsKey(name)
                  && !byFullName.containsKey(name + "|" + keyword(args, 1));
          default -> name.equals("pubsub");
        };
  }

  private static CommandKind ofClient(List<String> args) {
    return switch (keyword(args, 1)) {
      case "setname", "setinfo", "no-evict", "no-touch", "capa", "tracking", "caching" ->
          CommandKind.SETTING;
      case "reply" ->
          switch (args.size() == 3 ? keyword(args, 2) : "") {
            case "off" -> CommandKind.PASS_THROUGH;
            case "skip" -> CommandKind.SKIP_REPLY;
            default -> CommandKind.READ;
          };
      case "maint_notifications" -> CommandKind.NOTIFICATIONS;
      case "id", "info", "list", "getname", "getredir", "trackinginfo" -> CommandKind.READ;
      default -> CommandKind.SIDE_EFFECT;
    };
  }

  private static CommandKind ofScript(List<String> args) {
    return switch (keyword(args, 1)) {
      case "load", "flush" -> CommandKind.SCRIPT;
      case "exists" -> CommandKind.SCRIPT_EXISTS;
      case "debug" -> CommandKind.PASS_THROUGH;
      default -> CommandKind.SIDE_EFFECT;
    };
  }

  /** An argument in lower case; empty if it is missing. */
  static String keyword(List<String> args, int index) {
    return index < args.size() ? args.get(index).toLowerCase(Locale.ROOT) : "";
  }
}
