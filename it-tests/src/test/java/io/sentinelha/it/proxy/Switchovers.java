package io.sentinelha.it.proxy;

import io.sentinelha.group.LocalGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.io.Serial;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Switchovers that clients of a proxy must not notice. That is promised only for a hold of less
 * than a second: then the leader stops waiting for the proxy, and clients begin to time out.
 *
 * <p>A check is repeated only if clients saw errors and its latest switchover had such a long hold.
 * Wrong data is never excused. Nor is anything in a long run, which must find a proxy that only
 * sometimes fails to drain.
 */
public final class TimelySwitchover {

  private static final int ATTEMPTS = Integer.getInteger("proxy.switchovers") == null ? 3 : 1;
  private static final long LONG_HOLD_MILLIS = 1_000;
  private static final Pattern HOLD_ENDED = Pattern.compile("-proxy-hold .* ms (\\d+)\\R");

  /** With these errors no switchover has begun: the group has yet to settle. */
  private static final Set<String> NOT_READY = Set.of("INPROG", "NOGOODSLAVE", "TILT");

  /** Performs switchovers, and asserts that clients did not notice them. */
  public interface Check {
    void run(TimelySwitchover switchover) throws Exception;
  }

  /** Clients got error replies or no replies, but no wrong data. */
  public static final class ClientsDisturbedException extends Exception {
    @Serial private static final long serialVersionUID = 1L;

    public ClientsDisturbedException(String errors) {
      super(errors);
    }
  }

  private long latestHoldMillis;

  private TimelySwitchover() {}

  public static void verify(Check check) throws Exception {
    for (int attempt = 1; ; attempt++) {
      TimelySwitchover switchover = new TimelySwitchover();
      try {
        check.run(switchover);
        return;
      } catch (ClientsDisturbedException e) {
        String failure =
            "after a hold of " + switchover.latestHoldMillis + " ms: " + e.getMessage();
        if (attempt == ATTEMPTS || switchover.latestHoldMillis < LONG_HOLD_MILLIS) {
          throw new AssertionError(failure, e);
        }
        System.out.println("repeating " + failure);
      }
    }
  }

  /** Performs a switchover once so many proxies are registered, and waits for their release. */
  public void perform(ServerProcess leader, int proxies) throws IOException {
    int logged = leader.output().length();
    try (RespClient client = new RespClient(leader.port, RunningProxy.TIMEOUT_MILLIS)) {
      RunningProxy.until(() -> switchIfReady(client, proxies));
    }
    RunningProxy.until(() -> HOLD_ENDED.matcher(leader.output()).find(logged));
    String millis =
        HOLD_ENDED
            .matcher(leader.output().substring(logged))
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);
    latestHoldMillis = Long.parseLong(millis);
  }

  private static boolean switchIfReady(RespClient leader, int proxies) throws IOException {
    RespValue registered = leader.call("SENTINEL", "PROXY", "LIST", LocalGroup.NAME);
    if (RespClient.elements(registered).size() != proxies) {
      return false;
    }
    RespValue reply = leader.call("SENTINEL", "SWITCHOVER", LocalGroup.NAME);
    if (reply instanceof RespValue.ErrorReply error && !NOT_READY.contains(error.code())) {
      throw new IOException(error.message());
    }
    return !(reply instanceof RespValue.ErrorReply);
  }
}
