package io.sentinelha.proxy.session;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One connection to a small model of Redis. The data survives a switch; the connection does not.
 */
final class ModelServer {

  static final String REFUSAL = "-NOREPLICAS Not enough good replicas to write.\r\n";
  private final Map<String, Integer> data;
  private final Set<String> channels = new LinkedHashSet<>();
  private final List<List<String>> queued = new ArrayList<>();
  private String user;
  private String name = "";
  private String db = "0";
  private boolean resp3;
  private boolean inMulti;
  private boolean dirty;

  /** The command that is waiting for an element. */
  @Nullable List<String> blocked;

  ModelServer(Map<String, Integer> data) {
    this.data = data;
    this.user = data.containsKey("certificate login") ? "proxy" : "default";
  }

  static Map<String, Integer> emptyData() {
    return new HashMap<>();
  }

  static String bulk(String text) {
    return "$" + text.length() + "\r\n" + text + "\r\n";
  }

  String execute(List<String> args) {
    String command = args.get(0).toUpperCase(Locale.ROOT);
    if (command.equals("GET") && args.size() != 2) {
      dirty = inMulti;
      return "-ERR wrong number of arguments\r\n";
    }
    if (data.containsKey("refused " + command)) {
      dirty = inMulti;
      return REFUSAL;
    }
    if (data.containsKey("disabled " + command)) {
      return "-ERR unknown command\r\n";
    }
    if (inMulti && !Set.of("EXEC", "DISCARD", "RESET").contains(command)) {
      queued.add(args);
      return "+QUEUED\r\n";
    }
    return switch (command) {
      case "GET" -> ":" + data.getOrDefault(db + args.get(1), 0) + "\r\n";
      case "INCR" -> ":" + data.merge(db + args.get(1), 1, Integer::sum) + "\r\n";
      case "WHOAMI" -> bulk(user + " " + name + " " + db + " " + resp3 + " " + channels);
      case "ECHO" -> bulk(args.get(1));
      case "SCAN" ->
          "*2\r\n" + bulk(Integer.toString(Integer.parseInt(args.get(1)) + 7)) + "*0\r\n";
      case "XREVRANGE" -> "*1\r\n*2\r\n" + bulk("5-1") + "*0\r\n";
      case "ACL" -> bulk(user);
      case "WAIT" -> ":1\r\n";
      case "EXEC" -> exec();
      case "SUBSCRIBE", "UNSUBSCRIBE" -> subscribe(command, args);
      case "BLPOP", "XREAD", "XREADGROUP" -> {
        blocked = args;
        yield "";
      }
      default -> configure(command, args);
    };
  }

  private String configure(String command, List<String> args) {
    switch (command) {
      case "AUTH" -> {
        if (!args.get(2).equals("secret") || data.containsKey("deleted " + args.get(1))) {
          return "-WRONGPASS invalid username-password pair\r\n";
        }
        user = args.get(1);
      }
      case "HELLO" -> resp3 = args.get(1).equals("3");
      case "SELECT" -> db = args.get(1);
      case "CLIENT" -> {
        if (args.get(1).equals("ID")) {
          return ":42\r\n";
        }
        name = args.get(1).equals("SETNAME") ? args.get(2) : name;
      }
      case "MULTI" -> inMulti = true;
      case "DISCARD" -> endTransaction();
      case "RESET" -> {
        if (data.containsKey("RESET needs a login") && user.equals("default")) {
          return "-NOAUTH Authentication required.\r\n";
        }
        endTransaction();
        channels.clear();
        user = "default";
        name = "";
        db = "0";
        resp3 = false;
      }
      default -> {}
    }
    return "+OK\r\n";
  }

  private String exec() {
    List<List<String>> commands = List.copyOf(queued);
    String error = !inMulti ? "-ERR EXEC without MULTI\r\n" : dirty ? "-EXECABORT\r\n" : "";
    endTransaction();
    StringBuilder reply = new StringBuilder("*" + commands.size() + "\r\n");
    if (error.isEmpty()) {
      commands.forEach(command -> reply.append(execute(command)));
    }
    return error.isEmpty() ? reply.toString() : error;
  }

  private void endTransaction() {
    inMulti = false;
    dirty = false;
    queued.clear();
  }

  private String subscribe(String command, List<String> args) {
    StringBuilder reply = new StringBuilder();
    for (String channel : args.size() > 1 ? args.subList(1, args.size()) : List.copyOf(channels)) {
      if (command.equals("SUBSCRIBE")) {
        channels.add(channel);
      } else {
        channels.remove(channel);
      }
      reply.append(resp3 ? ">3\r\n" : "*3\r\n").append(bulk(command.toLowerCase(Locale.ROOT)));
      reply.append(bulk(channel)).append(':').append(channels.size()).append("\r\n");
    }
    return reply.toString();
  }
}
