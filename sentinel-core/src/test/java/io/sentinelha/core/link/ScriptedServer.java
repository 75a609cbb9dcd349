package io.sentinelha.core.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.core.engine.Endpoint;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.function.Function;

/** A fake server that handles every connection with the same script. */
final class ScriptedServer implements AutoCloseable {

  /** What happens on a connection before it is closed. */
  interface Behaviour {
    void with(Socket client) throws IOException;
  }

  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final Behaviour manners;
  private final Thread accepting;

  ScriptedServer(Behaviour manners) throws IOException {
    this.manners = manners;
    accepting =
        inBackground(() -> {
          while (true) {
            Socket client = listener.accept();
            inBackground(() -> treat(client));
          }
        });
  }

  /** Sends this text and closes the connection. */
  static Behaviour saying(String words) {
    return client -> client.getOutputStream().write(words.getBytes(UTF_8));
  }

  /** Resets the connection without sending anything. */
  static Behaviour resetting() {
    return client -> client.setSoLinger(true, 0);
  }

  /**
   * Answers requests until the client goes.
   *
   * @param heard gets every request, its words joined by blanks
   * @param answer the reply to a request, without the last line end
   */
  static Behaviour answering(List<String> heard, Function<String, String> answer) {
    return client -> {
      BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
      for (String head = in.readLine(); head != null; head = in.readLine()) {
        StringBuilder request = new StringBuilder();
        for (int words = Integer.parseInt(head.substring(1)); words > 0; words--) {
          in.readLine(); // How long the word is; none has a line end in it.
          request.append(request.isEmpty() ? "" : " ").append(in.readLine());
        }
        heard.add(request.toString());
        client.getOutputStream().write((answer.apply(request.toString()) + "\r\n").getBytes(UTF_8));
      }
    };
  }

  Endpoint address() {
    return new Endpoint("127.0.0.1", listener.getLocalPort());
  }

  private void treat(Socket client) throws IOException {
    try (client) {
      manners.with(client);
    }
  }

  private interface Work {
    void run() throws IOException;
  }

  private static Thread inBackground(Work work) {
    Thread thread =
        new Thread(() -> {
          try {
            work.run();
          } catch (IOException e) {
            return; // The other end, or the test, is done.
          }
        });
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  /** Afterwards connections are refused: the system listens as long as a thread accepts. */
  @Override
  public void close() throws IOException {
    listener.close();
    try {
      accepting.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
