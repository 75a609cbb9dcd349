package io.sentinelha.cli.client;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.resp.ByteText;
import io.sentinelha.resp.RequestEncoder;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A blocking connection to a supervisor or a data node, which {@link Access} opens. Arguments and
 * replies may hold any bytes.
 */
public sealed class Connection implements AutoCloseable permits NodeConnection {

  /** Starts TLS on a connected socket, or returns the socket as it is. */
  @FunctionalInterface
  public interface Encryption {
    Encryption NONE = (plain, host) -> plain;

    Socket wrap(Socket plain, String host) throws IOException;
  }

  private static final int CONNECT_MILLIS = 3_000;

  private final Endpoint address;
  private final int replyMillis;
  private final Socket plain;
  private final Socket socket;
  private final RespClient client;

  /** The commands that this node has turned out to know under another name. */
  private final Map<String, String> newNames = new HashMap<>();

  private Supplier<Map<String, String>> renamedCommands = Map::of;

  Connection(Endpoint address, Encryption tls, Duration timeout) throws IOException {
    this.address = address;
    this.replyMillis = (int) Math.min(Integer.MAX_VALUE, timeout.toMillis());
    this.plain =
        RespClient.connect(address.host(), address.port(), Math.min(CONNECT_MILLIS, replyMillis));
    try {
      this.socket = tls.wrap(plain, address.host());
      this.client = new RespClient(socket);
    } catch (IOException | RuntimeException e) {
      plain.close();
      throw e;
    }
  }

  public Endpoint address() {
    return address;
  }

  /** Sets where to look up a command that the node does not know by its standard name. */
  void lookUpNamesIn(Supplier<Map<String, String>> source) {
    renamedCommands = source;
  }

  /**
   * Returns even an error as the reply. The standard name is tried first, because a command may be
   * renamed on only some nodes of a group.
   */
  public RespValue exchange(List<String> command) throws IOException {
    String standard = command.get(0).toUpperCase(Locale.ROOT);
    RespValue reply = exchangeAs(newNames.getOrDefault(standard, command.get(0)), command);
    if (!isUnknownCommand(reply)) {
      return reply;
    }
    String renamed = renamedCommands.get().get(standard);
    if (renamed == null) {
      return reply;
    }
    RespValue second = exchangeAs(renamed, command);
    if (isUnknownCommand(second)) {
      return reply; // The second error would show the secret name.
    }
    newNames.put(standard, renamed);
    return second;
  }

  private RespValue exchangeAs(String name, List<String> command) throws IOException {
    List<String> request = new ArrayList<>(command);
    request.set(0, name);
    output().write(encode(request));
    return receive();
  }

  private static boolean isUnknownCommand(RespValue reply) {
    return reply instanceof RespValue.ErrorReply error
        && error.message().startsWith("ERR unknown command");
  }

  /** Throws an {@link ErrorReplyException} if the node rejects the command. */
  public RespValue call(String... command) throws IOException {
    return call(List.of(command));
  }

  public RespValue call(List<String> command) throws IOException {
    RespValue reply = exchange(command);
    if (reply instanceof RespValue.ErrorReply error) {
      throw new ErrorReplyException(error);
    }
    return reply;
  }

  /** Returns empty if the node rejects the command. */
  public Optional<RespValue> attempt(String... command) throws IOException {
    try {
      return Optional.of(call(command));
    } catch (ErrorReplyException e) {
      return Optional.empty();
    }
  }

  /** The strings of an array reply. */
  public List<String> texts(String... command) throws IOException {
    return texts(call(command));
  }

  public static List<String> texts(RespValue array) {
    return RespClient.elements(array).stream()
        .map(item ->
            item instanceof RespValue.Bulk bulk
                ? ByteText.of(bulk.bytes().toArray())
                : RespClient.text(item))
        .toList();
  }

  public static byte[] encode(List<String> command) {
    RequestEncoder encoder = new RequestEncoder().array(command.size());
    command.forEach(argument -> encoder.bulk(ByteText.toBytes(argument)));
    return Arrays.copyOf(encoder.array(), encoder.length());
  }

  /** For pipelines, whose replies come from {@link #receive}. */
  public OutputStream output() throws IOException {
    return socket.getOutputStream();
  }

  RespValue receive() throws IOException {
    return receive(replyMillis);
  }

  public RespValue receive(int timeoutMillis) throws IOException {
    return client.receive(timeoutMillis);
  }

  /** For what is not RESP. All earlier replies must have been received. */
  public InputStream input(int timeoutMillis) throws IOException {
    socket.setSoTimeout(timeoutMillis);
    return socket.getInputStream();
  }

  /** The cause of a failure, in words that are safe to print. */
  public static String reason(IOException e) {
    return e instanceof UnknownHostException
        ? "unknown host"
        : TextValidator.visible(String.valueOf(e.getMessage()));
  }

  /** May be called from any thread, and then also ends a blocked read or write. */
  @Override
  public void close() {
    try {
      plain.close(); // Closing the TLS socket would wait for a blocked write.
    } catch (IOException e) {
      assert plain.isClosed();
    }
  }
}
