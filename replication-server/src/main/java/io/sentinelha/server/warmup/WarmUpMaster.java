package io.sentinelha.server.warmup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.locks.LockSupport;

/** A fake master for the warm-up: serves the server one full sync and then one partial sync. */
final class WarmUpMaster implements AutoCloseable {

  private static final int TIMEOUT_MILLIS = 30_000;
  private static final int BATCHES = 200;
  private static final int BATCH = 16;
  private static final long PAUSE_NANOS = 1_000_000;

  /** Must not overlap itself, or the RDB's last bytes could be taken for its start. */
  private static final String MARK = "0" + "e".repeat(39);

  private final ServerSocket listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  private final String replicationId;
  private final byte[] dump;
  private final WarmUpRequests requests = new WarmUpRequests();
  private long offset;

  /**
   * Listens on an ephemeral loopback port.
   *
   * @param replicationId the replication ID
   */
  WarmUpMaster(String replicationId, byte[] dump) throws IOException {
    this.replicationId = replicationId;
    this.dump = dump;
    listening.setSoTimeout(TIMEOUT_MILLIS);
  }

  int port() {
    return listening.getLocalPort();
  }

  /**
   * Serves both syncs, and returns when the replica has acknowledged everything.
   *
   * @throws IOException if the replica does not connect, disconnects or times out
   */
  void serveReplica() throws IOException {
    serve("+FULLRESYNC " + replicationId + " 0", true);
    serve("+CONTINUE " + replicationId, false);
  }

  private void serve(String answer, boolean full) throws IOException {
    try (Socket socket = listening.accept()) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.setTcpNoDelay(true);
      InputStream in = new BufferedInputStream(socket.getInputStream());
      OutputStream out = socket.getOutputStream();
      String command = "";
      while (!command.equals("PSYNC")) {
        command = request(in)[0];
        String reply =
            switch (command) {
              case "PING" -> "+PONG";
              case "PSYNC" -> answer;
              default -> "+OK";
            };
        out.write((reply + "\r\n").getBytes(US_ASCII));
      }
      if (full) {
        out.write(("$EOF:" + MARK + "\r\n").getBytes(US_ASCII));
        out.write(dump);
        out.write(MARK.getBytes(US_ASCII));
      }
      awaitAck(in, offset);
      for (int i = 0; i < BATCHES; i++) {
        for (int j = 0; j < BATCH; j++) {
          requests.addWrite();
        }
        stream(out);
        LockSupport.parkNanos(PAUSE_NANOS);
      }
      long asked = offset;
      requests.add("REPLCONF", "GETACK", "*");
      stream(out);
      awaitAck(in, asked);
    }
  }

  private void stream(OutputStream out) throws IOException {
    byte[] bytes = requests.take();
    offset += bytes.length;
    out.write(bytes);
  }

  private static void awaitAck(InputStream in, long minOffset) throws IOException {
    String[] arguments = request(in);
    while (arguments.length < 3
        || !arguments[1].equals("ACK")
        || Long.parseLong(arguments[2]) < minOffset) {
      arguments = request(in);
    }
  }

  private static String[] request(InputStream in) throws IOException {
    String line = line(in);
    while (line.isEmpty()) { // A loading replica sends newlines as keep-alives.
      line = line(in);
    }
    String[] arguments = new String[Integer.parseInt(line.substring(1))];
    for (int i = 0; i < arguments.length; i++) {
      int length = Integer.parseInt(line(in).substring(1));
      arguments[i] = new String(in.readNBytes(length), US_ASCII);
      line(in);
    }
    return arguments;
  }

  static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (char next = next(in); next != '\n'; next = next(in)) {
      line.append(next);
    }
    return line.toString().strip();
  }

  static char next(InputStream in) throws IOException {
    int next = in.read();
    if (next < 0) {
      throw new IOException("the server closed the connection");
    }
    return (char) next;
  }

  @Override
  public void close() throws IOException {
    listening.close();
  }
}
