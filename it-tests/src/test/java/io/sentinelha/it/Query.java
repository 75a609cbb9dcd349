package io.sentinelha.it;

import static io.sentinelha.it.Waits.WAIT_MILLIS;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sends one command on a new connection to a local process that has no password. */
public final class Query {

  private Query() {}

  public static RespValue call(int port, String... command) throws IOException {
    try (RespClient client = new RespClient(port, WAIT_MILLIS)) {
      return client.call(command);
    }
  }

  public static String text(int port, String... command) throws IOException {
    return RespClient.text(call(port, command));
  }

  /** Throws unless the reply is OK. */
  public static void ok(int port, String... command) throws IOException {
    String reply = text(port, command);
    if (!reply.equals("OK")) {
      throw new IOException(port + " replied to " + String.join(" ", command) + ": " + reply);
    }
  }

  /** For a reply of alternating names and values. */
  public static Map<String, String> fields(int port, String... command) throws IOException {
    return RespClient.toMap(call(port, command));
  }

  /** For an array of such replies. */
  public static List<Map<String, String>> entries(int port, String... command) throws IOException {
    return RespClient.elements(call(port, command)).stream().map(RespClient::toMap).toList();
  }

  public static Map<String, String> info(int port) throws IOException {
    return RespClient.info(call(port, "INFO"));
  }

  /** What a supervisor reports about the master of a test group. */
  public static Map<String, String> master(int supervisor) throws IOException {
    return fields(supervisor, "SENTINEL", "MASTER", ProcessGroup.NAME);
  }

  /** The port that a supervisor gives to clients, or empty if it does not know the master. */
  public static Optional<Integer> masterPort(int supervisor) throws IOException {
    try (RespClient client = new RespClient(supervisor, WAIT_MILLIS)) {
      return ProcessGroup.primaryAt(client);
    }
  }
}
