package io.sentinelha.proxy.session;

import java.util.Deque;

/**
 * Returns a new server connection to the default user. A server with {@code tls-auth-clients-user}
 * starts it as the user that the proxy's certificate names, whose rights no client may have.
 */
final class CertificateLogout {
  private CertificateLogout() {}

  static void addTo(Deque<InternalCommand> internals) {
    internals.add(
        InternalCommand.checked(
            reply -> {
              if (reply.isError() && reply.firstText().startsWith("ERR unknown command")) {
                internals.addFirst(
                    InternalCommand.checked(CertificateLogout::isAnonymous, "ACL", "WHOAMI"));
                return true;
              }
              // Redis 6.2 refuses RESET on a connection that is not logged in.
              return !reply.isError() || isAnonymous(reply);
            },
            "RESET"));
  }

  private static boolean isAnonymous(ReplyRelay reply) {
    String text = reply.firstText();
    return reply.isError() ? text.startsWith("NOAUTH") : text.equals("default");
  }
}
