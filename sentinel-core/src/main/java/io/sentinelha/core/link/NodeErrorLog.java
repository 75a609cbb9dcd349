package io.sentinelha.core.link;

import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the errors with which a node or peer refuses this supervisor, such as a wrong password, a
 * missing permission or maxclients. Without them, the node would simply appear to be down.
 */
final class NodeErrorLog {

  private static final Logger log = LoggerFactory.getLogger(NodeErrorLog.class);
  private static final String LOGIN = "AUTH";

  /** Only the bundled server has this command, so its absence is no error. */
  private static final String BUNDLED_ONLY = "REPLICATION";

  /** Errors that show a configuration problem. Others are normal replies, or transient. */
  private static final Pattern REFUSAL =
      Pattern.compile(
          "(EXECABORT .* )?(NOAUTH|NOPERM) .*|ERR unknown (sub)?command.*",
          Pattern.CASE_INSENSITIVE);

  /** The reply to AUTH of a node without a password, which still serves the client. */
  private static final Pattern NEEDS_NO_PASSWORD =
      Pattern.compile("ERR (AUTH <password> called without any|Client sent AUTH, but no) .*");

  /**
   * The errors already logged, by node. Each is logged once per connection and command, and only
   * once across reconnects while no connection works.
   */
  static final class History {

    /** A limit, because hello messages can name arbitrary addresses. */
    private static final int MAX_NODES = 10_000;

    private final Map<Endpoint, Logged> nodes = new ConcurrentHashMap<>();

    /** Starts a connection; errors are logged again after a success or a change of credentials. */
    NodeErrorLog connecting(Effect.Open order, Credentials credentials) {
      Endpoint node = order.address();
      Logged logged = nodes.get(node);
      boolean isNews = logged != null && (logged.served || !logged.credentials.equals(credentials));
      if (isNews && order.kind() == ChannelKind.COMMAND) {
        nodes.remove(node);
      }
      return new NodeErrorLog(this, node, credentials);
    }

    /** The last error of each node, until a new connection to it works. */
    Map<Endpoint, String> currentErrors() {
      Map<Endpoint, String> all = new HashMap<>();
      nodes.forEach((node, logged) -> logged.current().ifPresent(text -> all.put(node, text)));
      return all;
    }

    private Logged of(Endpoint node, Credentials credentials) {
      if (nodes.size() >= MAX_NODES) {
        nodes.clear();
      }
      return nodes.computeIfAbsent(node, n -> new Logged(credentials));
    }
  }

  private static final class Logged {
    private final Credentials credentials;
    private final Set<String> what = ConcurrentHashMap.newKeySet();
    private volatile boolean served;
    private volatile Optional<String> last = Optional.empty();

    /** The NOPERM error for each command, until the node permits that command. */
    private final Map<String, String> denied = new ConcurrentSkipListMap<>();

    Logged(Credentials credentials) {
      this.credentials = credentials;
    }

    /** Of several missing permissions, the one for a promotion matters most. */
    Optional<String> current() {
      return last.or(() -> Optional.ofNullable(denied.get("SLAVEOF")))
          .or(() -> denied.values().stream().findFirst());
    }
  }

  private final History memory;
  private final Endpoint node;
  private final Credentials credentials;

  private NodeErrorLog(History memory, Endpoint node, Credentials credentials) {
    this.memory = memory;
    this.node = node;
    this.credentials = credentials;
  }

  /** The node gave a valid reply to PING. */
  void served() {
    Logged logged = memory.nodes.get(node);
    if (logged != null) {
      logged.served = true;
      logged.last = Optional.empty();
    }
  }

  /** Logs an error reply if it shows a configuration problem. */
  void answered(String command, String error) {
    boolean atLogin = command.equals(LOGIN) && !NEEDS_NO_PASSWORD.matcher(error).matches();
    boolean isOptional = command.equals(BUNDLED_ONLY) && error.startsWith("ERR unknown command");
    if (atLogin || (REFUSAL.matcher(error).matches() && !isOptional)) {
      refused(command, error);
    }
  }

  /** Logs an error reply that shows that the node does not serve this supervisor. */
  void refused(String command, String error) {
    // Without a login every command fails, so log that only once.
    boolean isLogin = command.equals(LOGIN) || error.startsWith("NOAUTH ");
    Logged state = memory.of(node, credentials);
    state.what.add(error);
    // NOAUTH is only the consequence of a failed login, whose error says more.
    if (!isDenial(error) && (state.last.isEmpty() || !error.startsWith("NOAUTH "))) {
      state.last = Optional.of(error);
    }
    if (state.what.add(isLogin ? LOGIN : command + ' ' + error.split(" ", 2)[0])) {
      log(error, command);
    }
  }

  /** Logs the error that the node sent before it closed the connection. */
  void closed(String text) {
    if (text.isEmpty() || NEEDS_NO_PASSWORD.matcher(text).matches()) {
      Logged logged = memory.nodes.get(node);
      if (logged != null) {
        logged.last = Optional.empty(); // The node may be down now.
      }
      return;
    }
    Logged state = memory.of(node, credentials);
    state.last = Optional.of(text);
    if (state.what.add(text)) {
      log(text, "");
    }
  }

  static boolean isDenial(String error) {
    return error.contains("NOPERM");
  }

  /** The user lacks the permission for a command, which includes its subcommand. */
  void denied(String command, String error) {
    memory.of(node, credentials).denied.put(command, error);
  }

  /** The node has run a command, so an earlier lack of that permission is resolved. */
  void permitted(String command) {
    Logged logged = memory.nodes.get(node);
    if (logged != null) {
      logged.denied.remove(command);
    }
  }

  private void log(String says, String command) {
    var line = log.atWarn().addKeyValue("node", node).addKeyValue("says", says);
    if (!command.isEmpty()) {
      line = line.addKeyValue("to", command);
    }
    line.log("-link-refused: the node rejects this supervisor's connection, login or command");
  }
}
