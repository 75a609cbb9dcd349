package io.sentinelha.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Hands out loopback ports that stay free until a test binds them, also while a server restarts.
 *
 * <p>The ports are below the ephemeral ranges of Linux and macOS, so outgoing connections cannot
 * take them, and above those of {@code local-group}. Each JVM reserves a block by listening on its
 * first port until it exits, so parallel JVMs never get the same port.
 */
public final class FreePorts {

  private static final int LOWEST = 30_000;
  private static final int BLOCK_SIZE = 150;
  private static final int BLOCKS = 18;

  private static final ServerSocket RESERVATION = reserveBlock();
  private static final AtomicInteger NEXT = new AtomicInteger();

  private FreePorts() {}

  /** Returns a free port. Ports are reused only after the whole block has been handed out. */
  public static int next() {
    int first = RESERVATION.getLocalPort() + 1;
    for (int tries = 0; tries < BLOCK_SIZE; tries++) {
      int port = first + Math.floorMod(NEXT.getAndIncrement(), BLOCK_SIZE - 1);
      // No listening: a child process that is just starting would keep the port blocked.
      try (Socket probe = new Socket()) {
        probe.setReuseAddress(true);
        probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        return port;
      } catch (IOException e) {
        // In use: try the next port.
      }
    }
    throw new IllegalStateException(
        "all ports of the block at " + first + " are in use; does a test leave servers running?");
  }

  private static ServerSocket reserveBlock() {
    for (int block = 0; block < BLOCKS; block++) {
      try {
        return listen(LOWEST + block * BLOCK_SIZE);
      } catch (IOException e) {
        // Another JVM has this block.
      }
    }
    throw new IllegalStateException(
        "all " + BLOCKS + " port blocks from " + LOWEST + " are reserved; run fewer test JVMs");
  }

  private static ServerSocket listen(int port) throws IOException {
    return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
  }
}
