package io.sentinelha.it.guard;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The write guard settings of these tests, and helpers that read them from a server. */
public final class WriteGuardFixture {

  public static final int LAG_SECONDS = 2;

  /** Not shorter than the lag window, as the supervisors advise. */
  public static final int DOWN_AFTER_MILLIS = 1_000 * LAG_SECONDS;

  private static final String MIN_REPLICAS = "min-replicas-to-write";
  private static final String MAX_LAG = "min-replicas-max-lag";

  private WriteGuardFixture() {}

  public static List<String> lines() {
    return List.of(
        "sentinel " + MIN_REPLICAS + " " + ProcessGroup.NAME + " 1",
        "sentinel " + MAX_LAG + " " + ProcessGroup.NAME + " " + LAG_SECONDS);
  }

  public static boolean has(RespClient server) throws IOException {
    return setting(server, MIN_REPLICAS).equals("1")
        && setting(server, MAX_LAG).equals(Integer.toString(LAG_SECONDS));
  }

  private static String setting(RespClient server, String name) throws IOException {
    Map<String, String> reply = RespClient.toMap(server.call("CONFIG", "GET", name));
    return reply.getOrDefault(name, "");
  }
}
