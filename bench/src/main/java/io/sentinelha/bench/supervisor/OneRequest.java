package io.sentinelha.bench.supervisor;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;

/** The least that a command in Java can do: it sends one request, and prints the reply's start. */
final class OneRequest {

  private OneRequest() {}

  /** Takes the port of a supervisor. */
  public static void main(String[] args) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(args[0]))) {
      socket.getOutputStream().write("SENTINEL MASTERS\r\n".getBytes(US_ASCII));
      byte[] reply = new byte[4_096];
      System.out.write(reply, 0, socket.getInputStream().read(reply));
      System.out.flush();
    }
  }
}
