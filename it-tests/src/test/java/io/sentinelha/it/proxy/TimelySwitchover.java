package io.sentinelha.it.proxy;

import io.sentinelha.group.Await;
import io.sentinelha.group.LocalGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A switchover is hidden only from the clients of a proxy that drains in time. On an overloaded
 * machine, a check that fails is therefore repeated if the supervisors logged that they gave up
 * waiting.
 */
public final class TimelySwitchover {

  private static final int ATTEMPTS = 4;
  private static final Pattern GAVE_UP =
      Pattern.compile(
          "-proxy-timeout |-proxy |-proxy-hold .* ms \\d{4}|-failover-abort-|\\+odown |\\+tilt ");

  /** Performs switchovers, and asserts that clients did not notice them. */
  public interface Check {
    void run() throws Exception;
  }

  private TimelySwitchover() {}

  public static void verify(List<ServerProcess> supervisors, Check check) throws Exception {
    for (int attempt = 1; ; attempt++) {
      long before = timeouts(supervisors);
      try {
        check.run();
        return;
      } catch (AssertionError e) {
        if (attempt == ATTEMPTS || timeouts(supervisors) == before) {
          throw e;
        }
        System.out.println("repeating after a supervisor's timeout: " + e.getMessage());
      }
    }
  }

  private static long timeouts(List<ServerProcess> supervisors) throws IOException {
    long count = 0;
    for (ServerProcess supervisor : supervisors) {
      count += GAVE_UP.matcher(supervisor.output()).results().count();
    }
    return count;
  }

  /** Performs a switchover. A refusal is repeated, because the last one may not have ended yet. */
  public static void perform(ServerProcess supervisor, int proxies) throws IOException {
    try (RespClient client = new RespClient(supervisor.port, RunningProxy.TIMEOUT_MILLIS)) {
      Await.until(
          "a switchover succeeds",
          2 * RunningProxy.TIMEOUT_MILLIS,
          () ->
              RespClient.elements(client.call("SENTINEL", "PROXY", "LIST", LocalGroup.NAME)).size()
                      == proxies
                  && !(client.call("SENTINEL", "SWITCHOVER", LocalGroup.NAME)
                      instanceof RespValue.ErrorReply));
    }
  }
}
