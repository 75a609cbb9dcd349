package io.sentinelha.proxy.link;

import io.sentinelha.proxy.net.AdminConnection;
import io.sentinelha.proxy.net.Transport;
import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.resp.RespValue;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A connection for questions to one server or Sentinel of the source, on the control thread. After
 * a failure it gives no answers until it has logged in again, so that a dead peer delays no survey.
 *
 * <p>An open connection outlives its password and its certificates, so a second one tests the login
 * regularly.
 */
final class SourceConnection implements AdminConnection.Listener {

  private static final long TIMEOUT_MILLIS = 3_000;
  private static final long RETRY_MILLIS = 500;
  private static final long LOGIN_TEST_MILLIS = 10_000;

  private final Transport transport;
  private final SourceSection section;
  private final HostPort address;
  private final Supplier<List<String>> login;
  private final Queue<CompletableFuture<Optional<RespValue>>> pending = new ArrayDeque<>();

  /** Whether the first attempt to connect has succeeded. */
  private final CompletableFuture<Boolean> firstAttempt = new CompletableFuture<>();

  private @Nullable AdminConnection connection;
  private boolean isReady;
  private long retryAt;
  private String problem = "";
  private boolean isLoginRefused;
  private @Nullable SourceConnection loginTest;
  private long loginTestAt;
  private List<String> testedLogin = List.of();
  private Optional<String> failedTest = Optional.empty();

  SourceConnection(
      Transport transport, SourceSection section, HostPort address, Supplier<List<String>> login) {
    this.transport = transport;
    this.section = section;
    this.address = address;
    this.login = login;
  }

  boolean isLoggedIn() {
    return isReady;
  }

  /** Why it gives no answers. */
  String problem() {
    return address + ": " + problem;
  }

  /** Why a new connection fails although the peer is running. */
  Optional<String> loginFailure() {
    return isLoginRefused ? Optional.of(problem()) : failedTest;
  }

  /** The reply; empty if there is no connection, or the reply is an error. */
  CompletableFuture<Optional<RespValue>> ask(String... command) {
    return exchange(List.of(command))
        .thenApply(reply -> reply.filter(value -> !(value instanceof RespValue.ErrorReply)));
  }

  /** The reply, even an error; empty if there is no connection. */
  CompletableFuture<Optional<RespValue>> exchange(List<String> command) {
    open();
    return firstAttempt.thenCompose(any -> send(command));
  }

  private void open() {
    if (connection == null && transport.nowMillis() >= retryAt) {
      connection = new AdminConnection(transport, transport.controlLoop(), this, section.tls());
      connection.open(address);
    }
  }

  private CompletableFuture<Optional<RespValue>> send(List<String> command) {
    if (connection == null || !isReady) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    CompletableFuture<Optional<RespValue>> answer = new CompletableFuture<>();
    pending.add(answer);
    connection.call(
        command,
        reply -> {
          pending.remove();
          if (reply instanceof RespValue.ErrorReply error) {
            problem = "it answers " + command.get(0) + " with " + error.message();
          }
          answer.complete(Optional.of(reply));
        });
    return answer;
  }

  void tick() {
    if (connection != null) {
      connection.checkTimeout(TIMEOUT_MILLIS);
    }
    if (isReady) {
      testLogin();
    }
  }

  private void testLogin() {
    if (loginTest == null) {
      if (transport.nowMillis() >= loginTestAt || !login.get().equals(testedLogin)) {
        testedLogin = login.get();
        loginTest = new SourceConnection(transport, section, address, login);
        loginTest.open();
      }
    } else if (loginTest.firstAttempt.isDone()) {
      endLoginTest(
          loginTest.firstAttempt.join() ? Optional.empty() : Optional.of(loginTest.problem()));
    } else {
      loginTest.tick();
    }
  }

  private void endLoginTest(Optional<String> failure) {
    if (loginTest != null) {
      loginTest.close();
      loginTest = null;
    }
    failedTest = failure;
    loginTestAt = transport.nowMillis() + LOGIN_TEST_MILLIS;
  }

  @Override
  public void onOpened(InetSocketAddress remote) {
    List<String> auth = login.get();
    AdminConnection opened = connection;
    if (opened != null) {
      opened.call(
          auth.isEmpty() ? List.of("PING") : auth,
          reply -> {
            if (reply instanceof RespValue.ErrorReply error
                && (!auth.isEmpty() || error.code().equals("NOAUTH"))) {
              opened.fail("it refuses the login with " + error.code());
              isLoginRefused = true;
            } else {
              isLoginRefused = false;
              testedLogin = auth;
              endLoginTest(Optional.empty());
              isReady = true;
              firstAttempt.complete(true);
            }
          });
    }
  }

  @Override
  public void onClosed(String reason) {
    problem = reason;
    connection = null;
    isReady = false;
    isLoginRefused = false;
    endLoginTest(Optional.empty());
    retryAt = transport.nowMillis() + RETRY_MILLIS;
    List<CompletableFuture<Optional<RespValue>>> unanswered = List.copyOf(pending);
    pending.clear();
    unanswered.forEach(answer -> answer.complete(Optional.empty()));
    firstAttempt.complete(false);
  }

  void close() {
    endLoginTest(Optional.empty());
    if (connection != null) {
      connection.close();
    }
  }
}
