package io.sentinelha.cli.init;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.sentinelha.cli.client.Access;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Connection;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.HelloMessage;
import io.sentinelha.core.hello.HelloAuth;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.resp.net.TlsFiles;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Compares the saved files with the running group, before a change that depends on them. */
record RunningGroup(GroupPlan plan, GroupDirectory directory) {

  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /** Also checks the secrets, so that no retired one is copied to the new machine. */
  Host master() throws IOException {
    SupervisorClient supervisor = SupervisorClient.ofProfile(directory.profile());
    try {
      requirePassword(supervisor, StandardUser.ADMIN);
      Host master =
          Host.parse(supervisor.as(login(StandardUser.ADMIN)).addressOf(plan.name()).get(0));
      Endpoint node = new Endpoint(master.text(), GroupPlan.SERVER_PORT);
      for (StandardUser user : directory.users()) {
        // An optional user may come from set-user, which changes only the data nodes.
        if (!user.rulesOnSupervisors().isEmpty() && !user.isOptional()) {
          requirePassword(supervisor, user);
        }
        if (!user.rulesOnDataNodes(plan.isBundled()).isEmpty()) {
          requirePassword(supervisor.access(), node, user);
        }
      }
      requireHelloSecret(supervisor.access(), node);
      return master;
    } catch (CommandFailedException e) {
      if (e.status() != CommandFailedException.UNREACHABLE) {
        throw e;
      }
      throw new CommandFailedException(
          e.status(),
          e.text()
              + "\nThe new machine must start with the current master. If the group does not run"
              + " yet or cannot be reached from here, name it with --master-host.");
    }
  }

  /**
   * Fails unless every process presents a certificate of this authority. It sends no password. A
   * proxy may be out of reach, because only the applications need its port.
   *
   * @param repeat the command that prints how to install those certificates
   */
  void requireCertificatesFrom(Path authority, String repeat) throws IOException {
    SslContextBuilder builder = SslContextBuilder.forClient();
    new TlsFiles(Map.of("tls-ca-cert-file", authority.toString())).toClient(builder);
    SSLSocketFactory tls = ((JdkSslContext) builder.build()).context().getSocketFactory();
    int millis = (int) TIMEOUT.toMillis();
    List<String> outdated = new ArrayList<>();
    List<String> unreachable = new ArrayList<>();
    for (Host host : plan.hosts()) {
      for (int port : plan.ports()) {
        try (Socket plain = RespClient.connect(host.text(), port, millis);
            SSLSocket socket = (SSLSocket) tls.createSocket(plain, host.text(), port, true)) {
          socket.setSoTimeout(millis);
          socket.startHandshake();
        } catch (IOException e) {
          if (e.getCause() instanceof CertificateException) {
            outdated.add(host.withPort(port));
          } else if (port != GroupPlan.PROXY_PORT) {
            unreachable.add(host.withPort(port) + " (" + Connection.reason(e) + ")");
          }
        }
      }
    }
    if (!outdated.isEmpty()) {
      throw new CommandFailedException(
          "nothing was changed: the old certificate is still in use at %s. Run all the commands that this prints, and wait 10 s: %s"
              .formatted(String.join(", ", outdated), repeat));
    }
    if (!unreachable.isEmpty()) {
      throw new CommandFailedException(
          CommandFailedException.UNREACHABLE,
          "nothing was changed: cannot check the certificate of %s. Start what is down, or add --force, and install the files there before it starts"
              .formatted(String.join(", ", unreachable)));
    }
  }

  /** No supervisor shows its secret, so this listens to the hellos on the master. */
  private void requireHelloSecret(Access access, Endpoint node) throws IOException {
    HelloAuth saved = new HelloSecret(directory).settings();
    Access admin = Access.of(access.tls(), login(StandardUser.ADMIN));
    boolean hasHeardOthers = false;
    try (Connection master = admin.open(node, TIMEOUT)) {
      master.call("SUBSCRIBE", HelloMessage.CHANNEL);
      for (Poll poll = Poll.every(Duration.ZERO).atMost(TIMEOUT); !poll.isOver(); ) {
        List<RespValue> message = RespClient.elements(master.receive((int) TIMEOUT.toMillis()));
        if (saved.agreesWith(RespClient.text(message.getLast()))) {
          return;
        }
        hasHeardOthers = true;
      }
    } catch (SocketTimeoutException e) {
      // Silence shows no disagreement.
    } catch (IOException e) {
      throw NodeConnection.unreachable(node, e);
    }
    if (hasHeardOthers) {
      throw new CommandFailedException(
          CommandFailedException.ACCESS_DENIED,
          ("the group's hellos do not match %s, so a new supervisor could not join. Put the secret"
                  + " of the running supervisors there, or delete that file if they have none")
              .formatted(directory.secretFile(HelloSecret.CURRENT)));
    }
  }

  private Credentials login(StandardUser user) throws IOException {
    return Credentials.NONE
        .withUser(user.userName())
        .withPassword(directory.secret(user.userName()));
  }

  private void requirePassword(SupervisorClient supervisor, StandardUser user) throws IOException {
    SupervisorClient attempt = supervisor.as(login(user));
    try {
      attempt.open().close();
    } catch (CommandFailedException e) {
      throw explain(e, attempt.endpoint(), user);
    }
  }

  private void requirePassword(Access access, Endpoint node, StandardUser user) throws IOException {
    Access attempt = Access.of(access.tls(), login(user));
    try {
      attempt.open(node, TIMEOUT).close();
    } catch (IOException e) {
      throw explain(NodeConnection.unreachable(node, e), node, user);
    }
  }

  private CommandFailedException explain(
      CommandFailedException e, Endpoint process, StandardUser user) {
    if (e.status() != CommandFailedException.ACCESS_DENIED) {
      return e;
    }
    return new CommandFailedException(
        e.status(),
        "%s rejects the saved password of the user '%s': put the current one in %s%s"
            .formatted(
                process,
                user.userName(),
                directory.secretFile(user.userName()),
                user.isOptional() ? ", or delete that file if the group has no such user" : ""));
  }
}
