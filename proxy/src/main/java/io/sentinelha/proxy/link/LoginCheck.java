package io.sentinelha.proxy.link;

import io.netty.channel.EventLoop;
import io.sentinelha.proxy.net.AdminConnection;
import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.resp.RespValue;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Checks the login of a node that asks the link for the source's data: the group's own master must
 * let that login run PSYNC. The link thus has no password that a rotation could miss.
 *
 * <p>A replica's user may have no other right, not even MULTI or ACL DRYRUN. So the check is a
 * PSYNC that the server rejects after it has checked the permission, and before it begins a sync.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The timer does nothing once the check has ended.
final class LoginCheck implements AdminConnection.Listener {

  private static final long TIMEOUT_SECONDS = 5;

  /** No server has this replication ID. The server logs it, so it explains itself. */
  static final List<String> PROBE =
      List.of("PSYNC", "none-the-standby-link-only-checks-a-login", "-1", "FAILOVER");

  /** A server sends these errors only to a client that has the permission. */
  static final Pattern PERMITTED =
      Pattern.compile(
          "(ERR PSYNC FAILOVER|ERR SYNC and PSYNC|NOMASTERLINK|MASTERDOWN|LOADING|BUSY) ");

  private final StandbyLink link;
  private final EventLoop loop;
  private final List<String> login;
  private final AdminConnection connection;
  private Consumer<Optional<String>> then = problem -> {};

  /**
   * @param login the node's AUTH command; empty if it sent none
   */
  LoginCheck(StandbyLink link, EventLoop loop, List<String> login) {
    this.link = link;
    this.loop = loop;
    this.login = login;
    this.connection = new AdminConnection(link.transport, loop, this);
  }

  /** Calls back once, with the reason if the login is refused. */
  void run(Consumer<Optional<String>> callback) {
    then = callback;
    Optional<HostPort> head = link.head;
    if (head.isEmpty()) {
      connection.fail("no supervisor has named it");
      return;
    }
    connection.open(head.get());
    loop.schedule(() -> connection.fail("it does not answer"), TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  @Override
  public void onOpened(InetSocketAddress remote) {
    if (!login.isEmpty()) {
      connection.write(login, this::require);
    } else if (link.transport.outgoingTls() != null) {
      connection.write(List.of("RESET"), this::require); // The proxy's certificate may be a login.
    }
    connection.call(PROBE, this::onProbed);
  }

  private void onProbed(RespValue reply) {
    if (reply instanceof RespValue.ErrorReply error
        && error.message().startsWith("ERR wrong number of arguments")) {
      // Before 6.2, Redis knows no FAILOVER. It refuses a sync while another reply is unsent.
      connection.write(List.of("PING"), any -> {});
      connection.call(List.of("PSYNC", "?", "-1"), this::decide);
    } else {
      decide(reply);
    }
  }

  private void decide(RespValue reply) {
    if ((reply instanceof RespValue.ErrorReply error
            && PERMITTED.matcher(error.message()).lookingAt())
        || require(reply)) {
      connection.close();
      then.accept(Optional.empty());
    }
  }

  private boolean require(RespValue reply) {
    if (reply instanceof RespValue.ErrorReply error) {
      connection.close();
      then.accept(
          Optional.of(
              "the group's own master answers the login of a node with "
                  + error.code()
                  + ": check masteruser and masterauth on the data nodes, and allow that user PSYNC"));
      return false;
    }
    return true;
  }

  @Override
  public void onClosed(String reason) {
    then.accept(Optional.of("the group's own master cannot check a node's login: " + reason));
  }
}
