package io.sentinelha.it.proxy;

import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.RawClient;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A client that describes all it observes as text, including silence and a closed connection. */
final class ScriptedClient implements AutoCloseable {
  static final String CLOSED = "(closed)";
  static final String SILENT = "(open, but silent)";

  /** Only a difference makes a client wait for so long. */
  private static final int PATIENCE_MILLIS = Integer.getInteger("proxy.patience", 30_000);

  private static final int SHOWN_CHARACTERS = 200;

  private final Socket socket;
  private final RespClient client;
  private boolean silent;

  ScriptedClient(int port) throws IOException {
    socket = RespClient.connect("127.0.0.1", port, RunningProxy.TIMEOUT_MILLIS);
    client = new RespClient(socket);
  }

  /** Sends commands in one write. Their words are separated by spaces. */
  void send(List<String> commands) throws IOException {
    sendRaw(
        commands.stream()
            .map(command -> RawClient.encode(command.split(" ", -1)))
            .collect(Collectors.joining()));
  }

  void sendRaw(String bytes) throws IOException {
    try {
      socket.getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
    } catch (SocketException e) {
      // The other side has closed the connection, which the next read shows.
    }
  }

  void endOutput() throws IOException {
    socket.shutdownOutput();
  }

  String call(String command) throws IOException {
    send(List.of(command));
    return receive();
  }

  /** For replies that a script must take apart. */
  RespValue callForValue(String command) throws IOException {
    send(List.of(command));
    return client.receive(PATIENCE_MILLIS);
  }

  String receive() {
    try {
      return silent ? SILENT : describe(client.receive(PATIENCE_MILLIS));
    } catch (SocketTimeoutException e) {
      silent = true;
      return SILENT;
    } catch (IOException e) {
      return CLOSED;
    }
  }

  /** Reads so many replies. If the connection ends or falls silent first, that comes last. */
  List<String> receive(int count) {
    List<String> replies = new ArrayList<>();
    while (replies.size() < count) {
      String reply = receive();
      replies.add(reply);
      if (reply.equals(CLOSED) || reply.equals(SILENT)) {
        break;
      }
    }
    return replies;
  }

  /** Skips all replies, and returns {@link #CLOSED} or {@link #SILENT}. */
  String awaitEnd() {
    List<String> replies = receive(Integer.MAX_VALUE);
    return replies.getLast();
  }

  static String shorten(String text) {
    return text.length() <= SHOWN_CHARACTERS
        ? text
        : text.substring(0, 10) + "... (hash " + text.hashCode() + ")";
  }

  private static String describe(RespValue value) {
    if (value instanceof RespValue.Bulk bulk) {
      return shorten(bulk.text());
    }
    if (value instanceof RespValue.ErrorReply error && error.code().equals("EXECABORT")) {
      return error.code(); // As documented, a switch can change the stated reason.
    }
    return value instanceof RespValue.Array array
        ? array.items().stream()
            .map(ScriptedClient::describe)
            .collect(Collectors.joining(", ", "[", "]"))
        : value.toString();
  }

  @Override
  public void close() {
    client.close();
  }
}
