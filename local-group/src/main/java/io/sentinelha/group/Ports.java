package io.sentinelha.group;

import io.sentinelha.resp.net.Addresses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Allocates free ports from this process's {@link PortBlock}. They lie below the ephemeral range,
 * so a stopped server finds its port still free when it restarts.
 */
public final class Ports {

  private static final PortBlock BLOCK = PortBlock.claim();

  /** Rotates through the block, because an allocated port looks free until its server starts. */
  private static final AtomicInteger NEXT = new AtomicInteger();

  private Ports() {}

  /** Returns distinct free loopback ports, or throws IllegalStateException if too few are free. */
  public static List<Integer> free(int count) {
    List<Integer> found = new ArrayList<>();
    for (int tries = 0; found.size() < count; tries++) {
      if (tries == PortBlock.SIZE) {
        throw new IllegalStateException(
            "only " + found.size() + " of " + count + " ports are free from " + BLOCK.lowest());
      }
      int port = BLOCK.lowest() + Math.floorMod(NEXT.getAndIncrement(), PortBlock.SIZE);
      if (isFree(port)) {
        found.add(port);
      }
    }
    return List.copyOf(found);
  }

  /**
   * Binds without listening. A child process that is just starting keeps this socket open for a
   * moment, and a listening one would then block the port.
   */
  private static boolean isFree(int port) {
    try (Socket socket = new Socket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(Addresses.LOOPBACK, port));
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
