package io.sentinelha.core.command;

import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.ServerClient;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs who sends a command that changes a group. Its other arguments can be passwords. */
final class CommandLog {
  private static final Logger log = LoggerFactory.getLogger("sentinel");

  private static final Set<String> CHANGING =
      Set.of(
          "sentinel|monitor",
          "sentinel|remove",
          "sentinel|remove-replica",
          "sentinel|remove-supervisor",
          "sentinel|set",
          "sentinel|reset",
          "sentinel|failover",
          "sentinel|switchover",
          "sentinel|pause",
          "sentinel|resume",
          "acl|setuser",
          "acl|deluser",
          "acl|load",
          "shutdown");

  /** Of these commands, only the listed first arguments change something. */
  private static final Map<String, Set<String>> CHANGING_WITH =
      Map.of(
          "sentinel|config", Set.of("set"),
          "sentinel|cluster", Set.of("join", "leave", "force-leave", "heal", "forget", "discovery"),
          "sentinel|standby", Set.of("role", "consent"));

  private CommandLog() {}

  static void note(CommandCall call) {
    String name = call.command().fullName();
    Args args = call.args();
    Set<String> words = CHANGING_WITH.getOrDefault(name, Set.of());
    if (CHANGING.contains(name) || words.stream().anyMatch(word -> args.is(2, word))) {
      String subject = args.count() > 2 ? " " + TextValidator.truncate(args.text(2)) : "";
      log.info(
          "Received {}{} from {}",
          name.replace('|', ' ').toUpperCase(Locale.ROOT),
          TextValidator.printable(subject),
          sender(call));
    }
  }

  /** The user and the address of the client. */
  static String sender(CommandCall call) {
    ServerClient client = call.client();
    return TextValidator.printable(client.user()) + " at " + client.transport().remote();
  }
}
