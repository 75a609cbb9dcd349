package io.sentinelha.it.checker.commands;

import io.sentinelha.testkit.TestAuthority;
import io.sentinelha.testkit.TestAuthority.Request;
import io.sentinelha.testkit.TestExtension;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;

/** The certificate that all processes start with, and successors that have the same key. */
record GroupCertificates(TestAuthority authority, TestAuthority node) {

  enum Successor {
    RENEWED,
    /** A master that asks for client certificates refuses a replica with this one. */
    FOR_SERVERS_ONLY,
    EXPIRED,
    OF_ANOTHER_AUTHORITY;

    /** Relative to the directory of a process. */
    String file() {
      return "../" + this + ".crt";
    }

    private Request request() {
      return leaf(name());
    }
  }

  static GroupCertificates create(Path directory) throws IOException {
    try {
      TestAuthority authority = TestAuthority.root(directory, "ca");
      TestAuthority node = authority.issue(leaf("node"));
      authority.renew(node, Successor.RENEWED.request());
      authority.renew(node, Successor.FOR_SERVERS_ONLY.request().with(TestExtension.SERVERS_ONLY));
      authority.renew(
          node,
          Successor.EXPIRED
              .request()
              .validBetween(Instant.EPOCH, Instant.parse("2021-01-01T00:00:00Z")));
      TestAuthority.root(directory, "other-ca")
          .renew(node, Successor.OF_ANOTHER_AUTHORITY.request());
      return new GroupCertificates(authority, node);
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
  }

  private static Request leaf(String name) {
    return Request.of(name, "IP:127.0.0.1").with();
  }

  /** Each connection has its own context, because a resumed session verifies no certificate. */
  Socket encrypt(Socket socket) throws IOException {
    try {
      return node.context(authority)
          .getSocketFactory()
          .createSocket(socket, "127.0.0.1", socket.getPort(), true);
    } catch (GeneralSecurityException e) {
      socket.close();
      throw new IOException(e);
    }
  }
}
