package io.sentinelha.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import javax.net.ServerSocketFactory;

/** A supervisor or a server on loopback whose replies a test supplies, in wire format. */
final class ScriptedNode implements AutoCloseable {
  /** In place of a reply: the connection stays open, but is no longer served. */
  static final String NO_ANSWER = "";

  /** Every command that has arrived, with its arguments joined by spaces. */
  final Queue<String> commands = new ConcurrentLinkedQueue<>();

  /** So many of the next connections are accepted, but never read. */
  final AtomicInteger connectionsToStall = new AtomicInteger();

  /** How many connections the other side has ended with a reset. */
  final AtomicInteger resets = new AtomicInteger();

  private final ServerSocket listener;
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private final Function<String, String> replies;
  private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();

  private final Queue<Socket> unanswered = new ConcurrentLinkedQueue<>();

  ScriptedNode(ServerSocketFactory factory, Function<String, String> replies) throws IOException {
    this.listener = factory.createServerSocket(0, 50, InetAddress.getLoopbackAddress());
    this.replies = replies;
    inBackground(this::accept);
  }

  static String bulk(String text) {
    return "$" + text.length() + "\r\n" + text + "\r\n";
  }

  long connections() {
    return sockets.stream().filter(socket -> !socket.isClosed()).count();
  }

  int port() {
    return listener.getLocalPort();
  }

  private static void inBackground(Runnable task) {
    Thread thread = new Thread(task, "scripted-node");
    thread.setDaemon(true);
    thread.start();
  }

  private void accept() {
    try {
      while (true) {
        Socket socket = listener.accept();
        sockets.add(socket);
        if (connectionsToStall.getAndUpdate(count -> Math.max(0, count - 1)) == 0) {
          inBackground(() -> serve(socket));
        }
      }
    } catch (IOException e) {
      stopped.complete(null); // The test has closed the node.
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      InputStream in = new BufferedInputStream(socket.getInputStream());
      String command = "";
      while (!command.equals("QUIT")) {
        command = readCommand(in);
        commands.add(command);
        String reply = replies.apply(command);
        if (reply.equals(NO_ANSWER)) {
          unanswered.add(socket);
          in.transferTo(OutputStream.nullOutputStream());
        }
        socket.getOutputStream().write(reply.getBytes(ISO_8859_1));
      }
    } catch (IOException e) {
      // The proxy has hung up.
      resets.addAndGet(String.valueOf(e.getMessage()).contains("reset") ? 1 : 0);
    }
  }

  private static String readCommand(InputStream in) throws IOException {
    List<String> args = new ArrayList<>();
    for (int count = readLength(in); count > 0; count--) {
      args.add(new String(in.readNBytes(readLength(in)), ISO_8859_1));
      in.skipNBytes(2);
    }
    return String.join(" ", args);
  }

  private static int readLength(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int b = in.read(); b != '\n'; b = in.read()) {
      if (b < 0) {
        throw new EOFException();
      }
      line.append((char) b);
    }
    return Integer.parseInt(line.substring(1).strip());
  }

  int unanswered() {
    return unanswered.size();
  }

  /** Each of these connections counts until the other side has closed it too. */
  void hangUpOnUnanswered() throws IOException {
    for (Socket socket : unanswered) {
      socket.shutdownOutput();
    }
  }

  /** Refuses new connections, and serves those that exist. */
  void stopListening() throws IOException {
    listener.close();
    stopped.join(); // The port stays open until accept() has returned.
  }

  @Override
  public void close() throws IOException {
    stopListening();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
