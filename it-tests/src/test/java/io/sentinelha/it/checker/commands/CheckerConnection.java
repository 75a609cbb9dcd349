package io.sentinelha.it.checker.commands;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A connection of the check's own user, on which an error reply is an exception. */
final class CheckerConnection implements AutoCloseable {

  static final int TIMEOUT_MILLIS = 60_000;

  private final Socket socket;
  private final RespClient client;

  CheckerConnection(int port, Optional<GroupCertificates> tls) throws IOException {
    Socket plain = RespClient.connect("127.0.0.1", port, TIMEOUT_MILLIS);
    plain.setSoTimeout(TIMEOUT_MILLIS);
    socket = tls.isPresent() ? tls.get().encrypt(plain) : plain;
    client = new RespClient(socket, TIMEOUT_MILLIS);
    try {
      call("AUTH", TestPassword.CHECKER, TestPassword.OLD.of(TestPassword.CHECKER));
    } catch (IOException e) {
      client.close();
      throw e;
    }
  }

  /** An idle timeout, a failover or a restart closes a connection. */
  boolean isOpen() {
    try {
      tryAll(List.of(List.of("PING")));
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  RespValue call(String... words) throws IOException {
    return pipeline(List.of(List.of(words))).get(0);
  }

  List<RespValue> pipeline(List<List<String>> commands) throws IOException {
    List<RespValue> replies = tryAll(commands);
    for (int i = 0; i < replies.size(); i++) {
      if (replies.get(i) instanceof RespValue.ErrorReply error) {
        throw new IOException(
            "port %d replied to %s: %s"
                .formatted(client.port, commands.get(i).get(0), error.message()));
      }
    }
    return replies;
  }

  /** Returns error replies too. */
  List<RespValue> tryAll(List<List<String>> commands) throws IOException {
    ByteArrayOutputStream requests = new ByteArrayOutputStream();
    for (List<String> command : commands) {
      Args request = Args.of(command.toArray(String[]::new));
      requests.write(request.buffer(), 0, request.rawEnd());
    }
    requests.writeTo(socket.getOutputStream());
    List<RespValue> replies = new ArrayList<>();
    while (replies.size() < commands.size()) {
      replies.add(client.receive(TIMEOUT_MILLIS));
    }
    return replies;
  }

  @Override
  public void close() {
    client.close();
  }
}
