package io.sentinelha.core.bus;

import io.sentinelha.quorum.roster.NodeName;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A proxy between two nodes that can tamper with the connecting node's frames. */
final class TamperingProxy implements AutoCloseable {

  /** What becomes of a frame on the first connection; number 0 is the greeting, 1 the proof. */
  interface FrameFilter {
    List<byte[]> pass(int number, byte[] frame);
  }

  private final ServerSocket listener;
  private final int target;
  private final FrameFilter hand;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();

  TamperingProxy(NodeName target, FrameFilter hand) throws IOException {
    this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    this.target = target.port();
    this.hand = hand;
    start(this::accept);
  }

  /** A locator that returns this proxy's address for every node. */
  AsyncNodeLocator.Finder finder() {
    return node ->
        List.of(new BusAddress(node, InetAddress.getLoopbackAddress(), listener.getLocalPort()));
  }

  private interface Work {
    void run() throws IOException;
  }

  private static void start(Work work) {
    Thread thread =
        new Thread(
            () -> {
              try {
                work.run();
              } catch (IOException e) {
                Thread.currentThread().interrupt(); // A connection has ended, as they do.
              }
            },
            "relay");
    thread.setDaemon(true);
    thread.start();
  }

  private void accept() throws IOException {
    boolean isFirst = true;
    while (true) {
      Socket from = listener.accept();
      Socket to = new Socket(InetAddress.getLoopbackAddress(), target);
      open.add(from);
      open.add(to);
      FrameFilter used = isFirst ? hand : (number, frame) -> List.of(frame);
      isFirst = false;
      start(() -> there(from, to, used));
      start(() -> back(from, to));
    }
  }

  private static void there(Socket from, Socket to, FrameFilter hand) throws IOException {
    try (from;
        to) {
      DataInputStream in = new DataInputStream(from.getInputStream());
      DataOutputStream out = new DataOutputStream(to.getOutputStream());
      for (int number = 0; ; number++) {
        for (byte[] frame : hand.pass(number, in.readNBytes(in.readInt()))) {
          out.writeInt(frame.length);
          out.write(frame);
        }
      }
    }
  }

  private static void back(Socket from, Socket to) throws IOException {
    try (from;
        to) {
      to.getInputStream().transferTo(from.getOutputStream());
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (Socket socket : open) {
      socket.close();
    }
  }
}
