package io.sentinelha.cli.migrate;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.sentinelha.core.config.SentinelConfig;
import io.sentinelha.core.config.ServerSettings;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.resp.net.TlsFiles;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the supervisor or Redis Sentinel on this machine, with the address, certificates and login
 * of its own configuration.
 *
 * @param login overrides the one with which it logs in to its peers
 */
record LocalSentinel(SentinelConfig config, Credentials login) {

  private static final int TIMEOUT_MILLIS = 5_000;
  private static final Set<String> WILDCARDS = Set.of("*", "0.0.0.0");

  /** Why this is not a working member of its groups, if it is not. */
  Optional<String> fault() {
    try (RespClient client = connect()) {
      logIn(client);
      if (!RespClient.text(call(client, "SENTINEL", "MYID")).equals(config.state().myId())) {
        return Optional.of("the process on port " + client.port + " has another ID than the file");
      }
      for (RespValue master : RespClient.elements(call(client, "SENTINEL", "MASTERS"))) {
        Optional<String> fault = fault(client, RespClient.toMap(master));
        if (fault.isPresent()) {
          return fault.map(TextValidator::visible);
        }
      }
      return Optional.empty();
    } catch (IOException | IllegalArgumentException e) {
      return Optional.of(TextValidator.visible("cannot query it: " + e.getMessage()));
    }
  }

  /** Counts connections, because CKQUORUM succeeds after a start before any peer has answered. */
  private static Optional<String> fault(RespClient client, Map<String, String> master)
      throws IOException {
    String name = master.getOrDefault("name", "");
    if (!isUp(master)) {
      return Optional.of("the master '" + name + "' has the flags " + master.get("flags"));
    }
    List<RespValue> peers = RespClient.elements(call(client, "SENTINEL", "SENTINELS", name));
    long reachable = 1 + peers.stream().map(RespClient::toMap).filter(LocalSentinel::isUp).count();
    int needed =
        Math.max(Integer.parseInt(master.getOrDefault("quorum", "1")), (peers.size() + 1) / 2 + 1);
    return reachable >= needed
        ? Optional.empty()
        : Optional.of(
            "'%s' has no quorum: %d of %d supervisors reachable, %d needed"
                .formatted(name, reachable, peers.size() + 1, needed));
  }

  private static boolean isUp(Map<String, String> instance) {
    return !instance.getOrDefault("flags", "").matches(".*(_down|disconnected|failover_in).*");
  }

  private RespClient connect() throws IOException {
    ServerSettings server = config.server();
    String host =
        server.listen().bind().stream()
            .map(address -> address.replaceFirst("^-", ""))
            .findFirst()
            .filter(address -> !WILDCARDS.contains(address))
            .map(address -> address.matches("::\\*?") ? "::1" : address)
            .orElse("127.0.0.1");
    if (server.listen().port() != 0) {
      return new RespClient(host, server.listen().port(), TIMEOUT_MILLIS);
    }
    SslContextBuilder builder = SslContextBuilder.forClient();
    new TlsFiles(server.tls().directives()).toClient(builder);
    JdkSslContext tls = (JdkSslContext) builder.build();
    Socket plain = RespClient.connect(host, server.tls().port(), TIMEOUT_MILLIS);
    return new RespClient(
        tls.context().getSocketFactory().createSocket(plain, host, plain.getPort(), true));
  }

  private void logIn(RespClient client) throws IOException {
    Credentials used = login.password().isPresent() ? login : config.state().identity().peerAuth();
    Optional<String> password = used.password().or(config.server()::requirePass);
    if (password.isPresent()) {
      call(client, "AUTH", used.user().orElse("default"), password.get());
    }
  }

  private static RespValue call(RespClient client, String... command) throws IOException {
    client.send(command);
    RespValue reply = client.receive(TIMEOUT_MILLIS);
    if (reply instanceof RespValue.ErrorReply error) {
      boolean isDenied = Set.of("NOAUTH", "WRONGPASS", "NOPERM").contains(error.code());
      throw new IOException(
          error.message() + (isDenied ? " (set REDISCLI_AUTH, and --user if needed)" : ""));
    }
    return reply;
  }
}
