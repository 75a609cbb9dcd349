package io.sentinelha.cli.query;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.Glob;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Selects masters by a pattern such as {@code shop.*}, in the syntax of SENTINEL RESET. */
record MasterPattern(Predicate<String> names) {

  static boolean isPattern(String text) {
    return text.chars().anyMatch(c -> "*?[".indexOf(c) >= 0);
  }

  /**
   * A master that has exactly this name is selected alone. Fails if none of the reply's matches.
   */
  static MasterPattern of(String text, SupervisorStatusReply reply) {
    if (reply.masters().stream().anyMatch(master -> master.name().equals(text))) {
      return new MasterPattern(text::equals);
    }
    Glob glob = Glob.of(Bytes.utf8(text));
    Predicate<String> names = name -> glob.matches(Bytes.utf8(name));
    if (reply.masters().stream().noneMatch(master -> names.test(master.name()))) {
      throw new CommandFailedException(
          CommandFailedException.NO_SUCH_MASTER,
          "no master matches '" + TextValidator.visible(text) + "': see 'sentinel masters'");
    }
    return new MasterPattern(names);
  }

  /** The reply without the other masters and the refusals by their nodes, also in its JSON. */
  SupervisorStatusReply select(SupervisorStatusReply reply) {
    ObjectNode all = (ObjectNode) reply.status().json();
    ObjectNode json = all.objectNode().setAll(all);
    ArrayNode kept = json.putArray("masters");
    Set<String> members = new HashSet<>();
    for (GroupStatus group : reply.masters()) {
      if (names.test(group.name())) {
        kept.add(group.json());
        group.nodes().forEach(node -> members.add(node.address()));
        group.supervisors().forEach(peer -> members.add(peer.address()));
      }
    }
    ArrayNode own = json.putArray("findings");
    reply.status().findings().stream()
        .filter(f -> !f.is(FindingCode.REFUSED) || members.contains(f.subject()))
        .forEach(f -> own.add(f.json()));
    return new SupervisorStatusReply(reply.address(), json, reply.clockAheadMillis());
  }
}
