package io.sentinelha.cli.client;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A connection to a data node, with the node's last INFO reply. */
public final class NodeConnection extends Connection {

  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private NodeInfo info = NodeInfo.NONE;

  NodeConnection(Endpoint address, Encryption tls) throws IOException {
    super(address, tls, TIMEOUT);
  }

  /** Reads INFO again. */
  public void refresh() throws IOException {
    info = NodeInfo.parse(RespClient.text(call("INFO")));
  }

  public NodeInfo info() {
    return info;
  }

  public boolean isMaster() {
    return info.isMaster();
  }

  /** Whether it is a master, or replicates from this link of a standby. */
  public boolean isMasterOrHead(Optional<Endpoint> standbyLink) {
    return isMaster()
        || (standbyLink.isPresent() && standbyLink.equals(info.upstream().link().master()));
  }

  /** The settings whose names match a pattern. */
  public Map<String, String> settings(String pattern) throws IOException {
    List<String> pairs = texts("CONFIG", "GET", pattern);
    Map<String, String> settings = new LinkedHashMap<>();
    for (int i = 0; i + 1 < pairs.size(); i += 2) {
      settings.put(pairs.get(i), pairs.get(i + 1));
    }
    return settings;
  }

  /** The failure of a command that cannot go on without a node; {@code what} names the node. */
  public static CommandFailedException failure(String what, IOException e) {
    if (e instanceof ErrorReplyException reply && reply.isAccessDenied()) {
      return new CommandFailedException(
          CommandFailedException.ACCESS_DENIED,
          what + " denied access: " + reason(e) + " (" + Access.DATA_NODE_ADVICE + ")");
    }
    return new CommandFailedException(what + " failed: " + reason(e) + "; see 'sentinel status'");
  }

  /** The same for a command whose exit status tells an unreachable node from other failures. */
  public static CommandFailedException unreachable(Endpoint node, IOException e) {
    if (e instanceof ErrorReplyException reply && reply.isAccessDenied()) {
      return failure(node.toString(), e);
    }
    return new CommandFailedException(
        CommandFailedException.UNREACHABLE, "no data node at " + node + " (" + reason(e) + ")");
  }
}
