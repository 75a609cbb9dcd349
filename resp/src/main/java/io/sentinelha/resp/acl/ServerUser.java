package io.sentinelha.resp.acl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.server.Command;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An ACL user: its passwords, and its selectors, at least one of which must allow a request. */
final class ServerUser implements UserTable.Entry {

  private final String name;
  boolean enabled;
  boolean noPassword;

  /** The sanitize-payload flag, if set. It is only reported: RESTORE always validates payloads. */
  String sanitize = "";

  final Set<String> hashes = new LinkedHashSet<>(2);

  /** The first is the root selector, to which rules outside parentheses apply. */
  final List<AclSelector> selectors = new ArrayList<>(1);

  ServerUser(String name, boolean allChannels) {
    this.name = name;
    selectors.add(new AclSelector(allChannels));
  }

  ServerUser copy() {
    ServerUser copy = new ServerUser(name, false);
    copy.enabled = enabled;
    copy.noPassword = noPassword;
    copy.sanitize = sanitize;
    copy.hashes.addAll(hashes);
    copy.selectors.clear();
    selectors.forEach(selector -> copy.selectors.add(selector.copy()));
    return copy;
  }

  String name() {
    return name;
  }

  AclSelector root() {
    return selectors.get(0);
  }

  @Override
  public ServerUser build(String sameName) {
    return this;
  }

  @Override
  public boolean isUnrestricted() {
    return root().allowsEverything();
  }

  boolean allows(Command command) {
    return selectors.stream().anyMatch(selector -> selector.allows(command));
  }

  /** Null if the request is allowed. */
  @Nullable AclDenial check(Command command, Args args) {
    AclDenial worst = null;
    for (int i = 0; i < selectors.size(); i++) {
      AclDenial denial = selectors.get(i).check(command, args);
      if (denial == null) {
        return null;
      }
      if (worst == null || denial.outranks(worst)) {
        worst = denial;
      }
    }
    return worst;
  }

  boolean allowsChannel(Bytes channel, boolean pattern) {
    return selectors.stream().anyMatch(selector -> selector.allowsChannel(channel, pattern));
  }

  /** Writes the reply to ACL GETUSER. */
  void describe(SelectorRuleParser reader, ReplyBuffer reply) {
    reply.map(6).bulk("flags").set(flags().size());
    flags().forEach(reply::bulk);
    reply.bulk("passwords").array(hashes.size());
    hashes.forEach(reply::bulk);
    describe(root(), reader, reply);
    reply.bulk("selectors").array(selectors.size() - 1L);
    selectors.stream().skip(1).forEach(selector -> describe(selector, reader, reply.map(3)));
  }

  private static void describe(AclSelector selector, SelectorRuleParser reader, ReplyBuffer reply) {
    reply.bulk("commands").bulk(CommandRuleFormatter.of(reader, selector).getBytes(ISO_8859_1));
    reply.bulk("keys").bulk(selector.keyRules().getBytes(ISO_8859_1));
    reply.bulk("channels").bulk(selector.channelRules().getBytes(ISO_8859_1));
  }

  private List<String> flags() {
    List<String> flags = new ArrayList<>();
    flags.add(enabled ? "on" : "off");
    if (noPassword) {
      flags.add("nopass");
    }
    if (!sanitize.isEmpty()) {
      flags.add(sanitize);
    }
    return flags;
  }

  /** The rules as they follow the user name in an ACL file. */
  String rules(SelectorRuleParser reader) {
    List<String> parts = new ArrayList<>(flags());
    hashes.forEach(hash -> parts.add("#" + hash));
    parts.add(root().rules(CommandRuleFormatter.of(reader, root())));
    for (AclSelector selector : selectors.subList(1, selectors.size())) {
      parts.add("(" + selector.rules(CommandRuleFormatter.of(reader, selector)) + ")");
    }
    return String.join(" ", parts);
  }
}
