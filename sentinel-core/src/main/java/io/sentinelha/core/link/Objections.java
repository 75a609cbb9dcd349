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
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs what a node or a peer objects to on one connection: a wrong password, a missing right, one
 * client too many. It would otherwise be indistinguishable from a dead one.
 */
final class Objections {

  private static final Logger log = LoggerFactory.getLogger(Objections.class);
  private static final String LOGIN = "AUTH";

  /** Only the bundled server has it, and the others do without. */
  private static final String OURS = "REPLICATION";

  /** A login, a right or a name is missing. Other errors are answers, or pass with the moment. */
  private static final Pattern REFUSAL =
      Pattern.compile(
          "(EXECABORT .* )?(NOAUTH|NOPERM) .*|ERR unknown (sub)?command.*",
          Pattern.CASE_INSENSITIVE);

  /** What a node without a password says to one. It lets in everybody all the same. */
  private static final Pattern NEEDS_NO_PASSWORD =
      Pattern.compile("ERR (AUTH <password> called without any|Client sent AUTH, but no) .*");

  /**
   * What was told already. Each objection is told once per connection and command; where
   * connections are made again and again because none of them serves, once for all of them.
   */
  static final class Memory {

    /** Addresses can be made up by whoever may send hellos. */
    private static final int MOST_NODES = 10_000;

    private final Map<Endpoint, Told> nodes = new ConcurrentHashMap<>();

    /** A connection begins. What a node says to another password is news. */
    Objections connecting(Effect.Open order, Credentials credentials) {
      Endpoint node = order.address();
      Told told = nodes.get(node);
      boolean isNews = told != null && (told.served || !told.credentials.equals(credentials));
      if (isNews && order.kind() == ChannelKind.COMMAND) {
        nodes.remove(node);
      }
      return new Objections(this, node, credentials);
    }

    /** The last objection of each node, until a new connection to it serves without one. */
    Map<Endpoint, String> standing() {
      Map<Endpoint, String> all = new HashMap<>();
      nodes.forEach((node, told) -> told.last.ifPresent(words -> all.put(node, words)));
      return all;
    }

    private Told of(Endpoint node, Credentials credentials) {
      if (nodes.size() >= MOST_NODES) {
        nodes.clear();
      }
      return nodes.computeIfAbsent(node, n -> new Told(credentials));
    }
  }

  private static final class Told {
    private final Credentials credentials;
    private final Set<String> what = ConcurrentHashMap.newKeySet();
    private volatile boolean served;
    private volatile Optional<String> last = Optional.empty();

    Told(Credentials credentials) {
      this.credentials = credentials;
    }
  }

  private final Memory memory;
  private final Endpoint node;
  private final Credentials credentials;

  private Objections(Memory memory, Endpoint node, Credentials credentials) {
    this.memory = memory;
    this.node = node;
    this.credentials = credentials;
  }

  /** The node gave a sign of life. */
  void served() {
    Told told = memory.nodes.get(node);
    if (told != null) {
      told.served = true;
      told.last = told.last.filter(words -> words.contains("NOPERM")); // The rest is over.
    }
  }

  /** A command was answered with an error, which may be an objection. */
  void answered(String command, String error) {
    boolean atLogin = command.equals(LOGIN) && !NEEDS_NO_PASSWORD.matcher(error).matches();
    boolean isMissedNowhere = command.equals(OURS) && error.startsWith("ERR unknown command");
    if (atLogin || (REFUSAL.matcher(error).matches() && !isMissedNowhere)) {
      refused(command, error);
    }
  }

  /** A command was answered with an error that means that the node does not serve. */
  void refused(String command, String error) {
    // Who is not logged in may do nothing: one objection, not one for each command.
    boolean isLogin = command.equals(LOGIN) || error.startsWith("NOAUTH ");
    Set<String> told = memory.of(node, credentials).what;
    told.add(error);
    if (told.add(isLogin ? LOGIN : command + ' ' + error.split(" ", 2)[0])) {
      log(error, command);
    }
  }

  /** The node hung up after these words. */
  void hungUp(String words) {
    boolean matters = !words.isEmpty() && !NEEDS_NO_PASSWORD.matcher(words).matches();
    if (matters && memory.of(node, credentials).what.add(words)) {
      log(words, "");
    }
  }

  private void log(String says, String command) {
    memory.of(node, credentials).last = Optional.of(says);
    var line = log.atWarn().addKeyValue("node", node).addKeyValue("says", says);
    if (!command.isEmpty()) {
      line = line.addKeyValue("to", command);
    }
    line.log("-link-refused: the node does not let this supervisor in, or does not serve");
  }
}
