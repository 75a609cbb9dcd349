package io.sentinelha.resp.acl;

import java.util.List;

/**
 * The data that ACL GETUSER reports for a user. Strings have one character per byte.
 *
 * @param selectors the root first
 */
public record UserDescription(
    List<String> flags, List<String> passwords, List<SelectorDescription> selectors) {

  /** A selector. */
  public record SelectorDescription(String commands, String keys, String channels) {}

  public UserDescription {
    flags = List.copyOf(flags);
    passwords = List.copyOf(passwords);
    selectors = List.copyOf(selectors);
  }

  static UserDescription of(ServerUser user, SelectorRuleParser reader) {
    return new UserDescription(
        user.flags(),
        List.copyOf(user.hashes),
        user.selectors.stream()
            .map(
                s ->
                    new SelectorDescription(
                        CommandRuleFormatter.of(reader, s), s.keyRules(), s.channelRules()))
            .toList());
  }
}
