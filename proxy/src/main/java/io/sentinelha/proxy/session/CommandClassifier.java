package io.sentinelha.proxy.session;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Maps requests to their {@link CommandKind}. Looking up a name allocates nothing. */
final class CommandClassifier {
  private static final int SLOTS = 1024;
  private static final int MAX_NAME_LENGTH = 24;
  private static final @Nullable String[] NAMES = new String[SLOTS];

  /** Null for a name whose kind depends on its arguments. */
  private static final @Nullable CommandKind[] KINDS = new CommandKind[SLOTS];

  static {
    add(
        CommandKind.READ,
        """
        bitcount bitfield_ro bitpos command dbsize dump echo evalsha_ro exists expiretime fcall_ro
        geodist geohash geopos georadius_ro georadiusbymember_ro geosearch get getbit getrange
        hexists hexpiretime hget hgetall hkeys hlen hmget hpexpiretime hpttl hrandfield hstrlen
        httl hvals info keys lastsave lcs lindex llen lolwut lpos lrange mget object pexpiretime
        pfcount ping pttl pubsub randomkey role scard sdiff sinter sintercard sismember smembers
        smismember sort_ro srandmember strlen substr sunion time ttl type xinfo xlen xpending
        xrange xrevrange zcard zcount zdiff zinter zintercard zlexcount zmscore zrandmember zrange
        zrangebylex zrangebyscore zrank zrevrange zrevrangebylex zrevrangebyscore zrevrank zscore
        zunion json.get json.mget json.type
        """);
    add(
        CommandKind.SIDE_EFFECT,
        """
        acl bgrewriteaof bgsave cluster commandlog config debug failover latency memory module
        publish replicaof replication save shutdown slaveof slowlog spublish
        """);
    add(CommandKind.EVAL, "eval");
    add(CommandKind.SCRIPT, "eval_ro");
    add(CommandKind.SCAN, "scan hscan sscan zscan");
    add(CommandKind.MULTI, "multi");
    add(CommandKind.EXEC, "exec");
    add(CommandKind.DISCARD, "discard");
    add(CommandKind.WATCH, "watch");
    add(CommandKind.UNWATCH, "unwatch");
    add(
        CommandKind.BLOCKING_WRITE,
        "blpop brpop brpoplpush blmove blmpop bzpopmin bzpopmax bzmpop");
    add(CommandKind.WAIT, "wait waitaof");
    add(CommandKind.LOGIN, "auth hello");
    add(CommandKind.SETTING, "select readonly readwrite");
    add(
        CommandKind.SUBSCRIPTION,
        "subscribe psubscribe ssubscribe unsubscribe punsubscribe sunsubscribe");
    add(CommandKind.RESET, "reset");
    add(CommandKind.PASS_THROUGH, "monitor sync psync replconf");
    add(CommandKind.QUIT, "quit");
    add(CommandKind.HTTP, "post host:");
    add(null, "client script xread xreadgroup");
  }

  private CommandClassifier() {}

  private static void add(@Nullable CommandKind kind, String names) {
    for (String name : names.strip().split("\\s+")) {
      int slot = slot(name);
      NAMES[slot] = name;
      KINDS[slot] = kind;
    }
  }

  /** The slot that has this lower-case name, or the free one where it belongs. */
  private static int slot(String name) {
    int slot = name.hashCode() & (SLOTS - 1);
    while (NAMES[slot] != null && !name.equals(NAMES[slot])) {
      slot = (slot + 1) & (SLOTS - 1);
    }
    return slot;
  }

  /** The kind of the command with this name; null if {@link #of} must see the arguments. */
  static @Nullable CommandKind byName(StreamWindow window, long from, long length) {
    if (length > MAX_NAME_LENGTH) {
      return CommandKind.WRITE;
    }
    int hash = 0;
    for (int i = 0; i < length; i++) {
      hash = 31 * hash + lowerCase(window.at(from + i));
    }
    for (int slot = hash & (SLOTS - 1); ; slot = (slot + 1) & (SLOTS - 1)) {
      String name = NAMES[slot];
      if (name == null) {
        return CommandKind.WRITE;
      }
      if (name.hashCode() == hash && name.length() == length && matches(name, window, from)) {
        return KINDS[slot];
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

  static CommandKind of(List<String> args) {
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
        CommandKind kind = KINDS[slot(name)];
        yield kind == null ? CommandKind.WRITE : kind;
      }
    };
  }

  private static CommandKind ofClient(List<String> args) {
    return switch (keyword(args, 1)) {
      case "setname", "setinfo", "no-evict", "no-touch", "capa", "tracking", "caching" ->
          CommandKind.SETTING;
      case "reply" -> keyword(args, 2).equals("on") ? CommandKind.READ : CommandKind.PASS_THROUGH;
      case "id", "info", "list", "getname", "getredir", "trackinginfo" -> CommandKind.READ;
      default -> CommandKind.SIDE_EFFECT;
    };
  }

  private static CommandKind ofScript(List<String> args) {
    return switch (keyword(args, 1)) {
      case "load", "flush" -> CommandKind.SCRIPT;
      case "exists" -> CommandKind.READ;
      case "debug" -> CommandKind.PASS_THROUGH;
      default -> CommandKind.SIDE_EFFECT;
    };
  }

  /** An argument in lower case; empty if it is missing. */
  static String keyword(List<String> args, int index) {
    return index < args.size() ? args.get(index).toLowerCase(Locale.ROOT) : "";
  }
}
