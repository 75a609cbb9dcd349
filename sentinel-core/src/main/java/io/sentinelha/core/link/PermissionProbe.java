package io.sentinelha.core.link;

import java.util.function.Consumer;

/**
 * Sends the commands that only a failover needs, in invalid forms that have no effect. A missing
 * ACL permission is thus logged on connecting, not during a failover.
 *
 * <p>MULTI is not tested: a user that may run MULTI but not EXEC would get QUEUED for every later
 * command, and a healthy node would be marked as down.
 */
final class PermissionProbe {

  private static final String NOTHING = "-";

  private PermissionProbe() {}

  static void run(CommandSender to) {
    to.sendIgnoringReply("SLAVEOF", NOTHING, NOTHING);
    to.sendIgnoringReply("CLIENT", "KILL", "TYPE", NOTHING);
    to.sendIgnoringReply("EXEC");
  }

  /** Reports if a master would refuse SLAVEOF, and so accept the paused writes afterwards. */
  static void demotion(CommandSender to, Consumer<String> refused) {
    to.text(
        answer ->
            answer
                .error()
                .filter(
                    error -> error.startsWith("NOPERM") || error.startsWith("ERR unknown command"))
                .ifPresent(error ->
                    refused.accept("it refuses SLAVEOF, so it cannot be demoted: " + error)),
        "SLAVEOF",
        NOTHING,
        NOTHING);
  }
}
