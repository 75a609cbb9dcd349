package io.sentinelha.proxy;

import io.netty.channel.EventLoop;
import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.resp.RespValue;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Checks the login of a node that asks the link for the source's data: the group's own master must
 * let that login replicate. The link thus has no password that a rotation could miss.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The timer does nothing once the check has ended.
final class LoginCheck implements AdminConnection.Listener {

  private static final long TIMEOUT_SECONDS = 5;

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
    this.connection = new AdminConnection(link.resources, loop, this);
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
    } else if (link.resources.config.tlsReplication.value()) {
      connection.write(List.of("RESET"), this::require); // The proxy's certificate may be a login.
    }
    connection.call(
        List.of("REPLCONF", "capa", "eof"),
        reply -> {
          if (require(reply)) {
            connection.close();
            then.accept(Optional.empty());
          }
        });
  }

  private boolean require(RespValue reply) {
    if (reply instanceof RespValue.ErrorReply error) {
      connection.close();
      then.accept(
          Optional.of(
              "the group's own master answers the login of a node with "
                  + error.code()
                  + ": check masteruser and masterauth on the data nodes"));
      return false;
    }
    return true;
  }

  @Override
  public void onClosed(String reason) {
    then.accept(Optional.of("the group's own master cannot check a node's login: " + reason));
  }
}
