package io.sentinelha.cli.settings;

import io.sentinelha.cli.client.ErrorReplyException;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.Progress;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.core.acl.AclRules;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.Map;

/** A supervisor's users and its login at its peers, before a change. */
final class SupervisorState extends GroupMember {

  private final SupervisorClient client;
  private final Map<String, AclRules> users;
  private final String id;
  private final String peerUser;

  private SupervisorState(NodeConnection connection, SupervisorClient client) throws IOException {
    super(connection, client::openAsNode);
    this.client = client;
    this.users = AclRules.parse(connection.texts("ACL", "LIST"));
    this.id = RespClient.text(connection.call("SENTINEL", "MYID"));
    String named =
        RespClient.toMap(connection.call("SENTINEL", "CONFIG", "GET", "sentinel-user"))
            .getOrDefault("sentinel-user", "");
    this.peerUser = named.isEmpty() ? "default" : named;
  }

  static SupervisorState open(SupervisorClient supervisor) throws IOException {
    NodeConnection connection = supervisor.openAsNode();
    try {
      return new SupervisorState(connection, supervisor);
    } catch (IOException e) {
      connection.close();
      throw e;
    }
  }

  SupervisorClient client() {
    return client;
  }

  String id() {
    return id;
  }

  boolean hasUser(String name) {
    return users.containsKey(name);
  }

  AclRules user(String name) {
    return users.getOrDefault(name, AclRules.NONE);
  }

  /** The user as whom it logs in to other supervisors. */
  String peerUser() {
    return peerUser;
  }

  @Override
  void save(NodeChange change, Progress progress) throws IOException {
    try {
      connection().call("ACL", "SAVE");
    } catch (ErrorReplyException e) {
      if (!String.valueOf(e.getMessage()).contains("not configured to use an ACL file")) {
        throw e;
      }
    }
    connection().call("SENTINEL", "FLUSHCONFIG");
  }
}
