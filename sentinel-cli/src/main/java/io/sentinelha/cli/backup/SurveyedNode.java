package io.sentinelha.cli.backup;

import io.sentinelha.cli.client.DataGroup;
import io.sentinelha.cli.client.ErrorReplyException;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.status.nodeconfig.AofReplay;
import io.sentinelha.core.status.nodeconfig.RdbCompatibility;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.server.rdb.RdbVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What a restore needs to know about one node. A question that the node refuses counts as passed.
 *
 * @param settings empty if the node refuses CONFIG GET
 */
record SurveyedNode(NodeConnection connection, Map<String, String> settings) {

  /** A payload ends with its version and a checksum. */
  private static final int FOOTER = Short.BYTES + Long.BYTES;

  /** The master first. */
  static List<SurveyedNode> all(DataGroup group) {
    List<SurveyedNode> nodes = new ArrayList<>();
    for (NodeConnection node : group.nodes()) {
      try {
        nodes.add(of(node));
      } catch (IOException e) {
        throw NodeConnection.failure("nothing was changed: " + node.address(), e);
      }
    }
    return nodes;
  }

  static SurveyedNode of(NodeConnection node) throws IOException {
    try {
      return new SurveyedNode(node, node.settings("*"));
    } catch (ErrorReplyException e) {
      return new SurveyedNode(node, Map.of());
    }
  }

  String setting(String name) {
    return settings.getOrDefault(name, "");
  }

  long limit(String name) {
    return setting(name).matches("\\d{1,18}") ? Long.parseLong(setting(name)) : Long.MAX_VALUE;
  }

  /** The node's release, if it cannot load this version. */
  Optional<String> tooOldFor(RdbVersion version) throws IOException {
    OptionalInt written = OptionalInt.empty();
    // No table knows future releases, but a node's own payloads show its version.
    if (!version.isSupported()
        && connection.attempt("FUNCTION", "DUMP").orElse(null) instanceof RespValue.Bulk payload
        && payload.bytes().length() >= FOOTER) {
      written = OptionalInt.of(payload.bytes().at(payload.bytes().length() - FOOTER) & 0xff);
    }
    return RdbCompatibility.tooOld(connection.info(), version.number(), written);
  }

  /** Those of the commands that are renamed or disabled. A replica skips them without an error. */
  List<String> lacking(Collection<String> commands) throws IOException {
    List<String> lacking = new ArrayList<>();
    for (String command : commands) {
      List<RespValue> entries =
          connection
              .attempt("COMMAND", "INFO", command)
              .map(RespClient::elements)
              .orElse(List.of());
      if (entries.size() == 1 && entries.get(0) instanceof RespValue.Null) {
        lacking.add(command);
      }
    }
    return lacking;
  }

  boolean skipsTransactionsAtStart() throws IOException {
    if (!setting("appendonly").equals("yes")) {
      return false;
    }
    try {
      AclRules rules = AclRules.parse(connection.texts("ACL", "LIST")).get(AclRules.DEFAULT_USER);
      return rules != null
          && AofReplay.of(connection.info(), rules) == AofReplay.SKIPS_ORDINARY_WRITES;
    } catch (ErrorReplyException e) {
      return false;
    }
  }
}
