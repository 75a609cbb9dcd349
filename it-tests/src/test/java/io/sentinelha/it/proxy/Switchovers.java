package io.sentinelha.it.proxy;

import io.sentinelha.group.LocalGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.Set;

/** Performs switchovers once a group is ready. One that begins and then fails is an error. */
public final class Switchovers {
  /** With these errors no switchover has begun: the group has yet to settle. */
  private static final Set<String> NOT_READY = Set.of("INPROG", "NOGOODSLAVE", "TILT");

  private Switchovers() {}

  /** Performs a switchover once so many proxies are registered, and waits for their release. */
  public static void perform(ServerProcess leader, int proxies) throws IOException {
    int logged = leader.output().length();
    try (RespClient client = new RespClient(leader.port, RunningProxy.TIMEOUT_MILLIS)) {
      RunningProxy.until(() -> switchIfReady(client, proxies));
    }
    RunningProxy.until(() -> leader.output().indexOf("-proxy-hold ", logged) >= 0);
  }

  /** Performs a switchover in a group without proxies. */
  public static void perform(RespClient leader) {
    RunningProxy.until(() -> switchIfReady(leader, 0));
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
