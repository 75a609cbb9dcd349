package io.sentinelha.cli.settings;

import io.sentinelha.cli.client.DataGroup;
import io.sentinelha.cli.client.ErrorReplyException;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.Progress;
import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.status.nodeconfig.SettingDrift.NodeSettings;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A data node's settings and users before a change. */
final class NodeState extends GroupMember {

  /** Whether a survey includes the users, which needs the permission for ACL LIST. */
  enum Users {
    OMITTED,
    IF_PERMITTED,
    REQUIRED
  }

  private final Map<String, String> settings;
  private final List<String> userLines;
  private final Map<String, AclRules> users;

  NodeState(NodeConnection connection, Opener opener, Users wanted) throws IOException {
    super(connection, opener);
    refresh(); // Connecting to the other nodes may have outlasted this one's idle timeout.
    this.settings = connection().settings("*");
    this.userLines = readUsers(wanted);
    this.users = AclRules.parse(userLines);
  }

  private List<String> readUsers(Users wanted) throws IOException {
    try {
      return wanted == Users.OMITTED ? List.of() : connection().texts("ACL", "LIST");
    } catch (ErrorReplyException e) {
      if (wanted == Users.REQUIRED) {
        throw e;
      }
      return List.of();
    }
  }

  /** Reads every node that is connected, the master first. */
  static List<NodeState> read(DataGroup group, Users users) {
    List<NodeState> nodes = new ArrayList<>();
    for (NodeConnection node : group.nodes()) {
      try {
        NodeState state = new NodeState(node, () -> group.reopen(node), users);
        state.setStandbyLink(group.standbyLink());
        nodes.add(state);
      } catch (IOException e) {
        throw unchanged(node, e);
      }
    }
    return nodes;
  }

  static RuntimeException unchanged(NodeConnection node, IOException e) {
    return NodeConnection.failure("nothing was changed: " + node.address(), e);
  }

  /** For a plan's queries. An idle timeout may have closed the connection since the last one. */
  NodeConnection liveConnection() {
    try {
      refresh();
      return connection();
    } catch (IOException e) {
      throw unchanged(connection(), e);
    }
  }

  NodeSettings settings() {
    return new NodeSettings(settings, surveyed());
  }

  /** The settings as they would be after a change. */
  NodeSettings settingsWith(Map<String, String> changes) {
    Map<String, String> after = new HashMap<>(settings);
    after.putAll(changes);
    return new NodeSettings(after, surveyed());
  }

  /** Empty if the node lacks the setting. */
  String setting(String name) {
    return settings.getOrDefault(name, "");
  }

  List<String> userLines() {
    return userLines;
  }

  boolean hasUser(String name) {
    return users.containsKey(name);
  }

  AclRules user(String name) {
    return users.getOrDefault(name, AclRules.NONE);
  }

  /** The user as whom it replicates. Without masterauth it sends no AUTH at all. */
  String replicationUser() {
    return setting("masterauth").isEmpty() || setting("masteruser").isEmpty()
        ? "default"
        : setting("masteruser");
  }

  /** The fields of each line of CLIENT LIST. */
  List<Map<String, String>> clients() {
    try {
      return RespClient.text(liveConnection().call("CLIENT", "LIST"))
          .lines()
          .map(NodeState::fields)
          .toList();
    } catch (IOException e) {
      throw unchanged(connection(), e);
    }
  }

  private static Map<String, String> fields(String line) {
    Map<String, String> fields = new HashMap<>();
    for (String field : line.split(" ", -1)) {
      String[] parts = field.split("=", 2);
      if (parts.length == 2 && List.of("name", "user", "flags").contains(parts[0])) {
        fields.put(parts[0], parts[1]);
      }
    }
    return fields;
  }

  boolean hasConfigFile() {
    return !surveyed().server().lacksConfigFile();
  }

  /** Whether saving the change needs CONFIG REWRITE. */
  boolean rewritesFor(NodeChange change) {
    return change.savesSettings() || setting("aclfile").isEmpty();
  }

  @Override
  void save(NodeChange change, Progress progress) throws IOException {
    if (change.savesUsers() && !setting("aclfile").isEmpty()) {
      connection().call("ACL", "SAVE");
    }
    if (rewritesFor(change)) {
      new PersistenceWait(this, progress).beforeRewrite();
      connection().call("CONFIG", "REWRITE");
    }
  }
}
