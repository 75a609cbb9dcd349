package io.sentinelha.core.bus;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.OptionalInt;

/**
 * A client for the protocol of Erlang's port mapper, epmd. A request is a two-byte length, a type
 * and fields; a reply has no length. A name stays registered while its connection is open.
 *
 * @see <a href="https://www.erlang.org/doc/apps/erts/erl_dist_protocol.html">Distribution
 *     protocol</a>
 */
final class EpmdClient {

  static final int ALIVE2_REQ = 120;
  static final int ALIVE2_RESP = 121;
  static final int ALIVE2_X_RESP = 118;
  static final int PORT_PLEASE2_REQ = 122;
  static final int PORT2_RESP = 119;
  static final int NAMES_REQ = 110;

  /** The node type to which Erlang nodes do not connect automatically. */
  private static final int HIDDEN = 72;

  private static final int TCP = 0;

  /** The advertised distribution protocol version; it is never used. */
  private static final int VERSION = 5;

  private EpmdClient() {}

  /** The port on which a node listens; empty if the mapper does not know the name. */
  static OptionalInt port(InetSocketAddress mapper, String name, Duration limit)
      throws IOException {
    try (Socket socket = connect(mapper, limit)) {
      request(socket, PORT_PLEASE2_REQ, name.getBytes(StandardCharsets.UTF_8));
      DataInputStream in = new DataInputStream(socket.getInputStream());
      expect(in.readUnsignedByte() == PORT2_RESP, mapper);
      return in.readUnsignedByte() == 0
          ? OptionalInt.of(in.readUnsignedShort())
          : OptionalInt.empty();
    }
  }

  /** The limit applies to connecting and to each read. */
  static Socket connect(InetSocketAddress mapper, Duration limit) throws IOException {
    int millis = (int) limit.toMillis();
    Socket socket = new Socket();
    try {
      socket.connect(mapper, millis);
      socket.setSoTimeout(millis);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** Registers a name for as long as the socket stays open; false if the name is taken. */
  static boolean register(Socket socket, String name, int port) throws IOException {
    byte[] text = name.getBytes(StandardCharsets.UTF_8);
    ByteBuf fields = Unpooled.buffer().writeShort(port).writeByte(HIDDEN).writeByte(TCP);
    fields.writeShort(VERSION).writeShort(VERSION).writeShort(text.length).writeBytes(text);
    fields.writeShort(0); // No extra data.
    request(socket, ALIVE2_REQ, ByteBufUtil.getBytes(fields));
    DataInputStream in = new DataInputStream(socket.getInputStream());
    int kind = in.readUnsignedByte();
    expect(
        kind == ALIVE2_RESP || kind == ALIVE2_X_RESP,
        (InetSocketAddress) socket.getRemoteSocketAddress());
    boolean isFree = in.readUnsignedByte() == 0;
    in.readNBytes(kind == ALIVE2_RESP ? Short.BYTES : Integer.BYTES); // "Creation", unused.
    return isFree;
  }

  private static void request(Socket socket, int kind, byte... fields) throws IOException {
    ByteBuf request = Unpooled.buffer().writeShort(1 + fields.length).writeByte(kind);
    socket.getOutputStream().write(ByteBufUtil.getBytes(request.writeBytes(fields)));
  }

  private static void expect(boolean isTrue, InetSocketAddress mapper) throws IOException {
    if (!isTrue) {
      throw new IOException(
          "the program on port %s of %s is not a port mapper"
                  .formatted(mapper.getPort(), mapper.getAddress().getHostAddress())
              + ": stop it, or set another cluster.mapper-port on all nodes");
    }
  }
}
