package io.sentinelha.cli.settings;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Connection;
import io.sentinelha.cli.client.ErrorReplyException;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.TextValidator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lets a node validate ACL rules without applying them. */
final class RuleValidation {

  /** ACL SETUSER is atomic and reports the first invalid rule, so this one proves the others. */
  private static final String INVALID_RULE = "end-of-validation";

  private RuleValidation() {}

  static List<String> setUser(String user, List<String> rules) {
    List<String> command = new ArrayList<>(List.of("ACL", "SETUSER", user));
    command.addAll(rules);
    return command;
  }

  /** Fails the command if the node would reject the rules. */
  static void require(NodeConnection node, String user, List<String> rules) {
    List<String> command = setUser(user, rules);
    command.add(INVALID_RULE);
    try {
      node.call(command);
    } catch (ErrorReplyException e) {
      if (e.isAccessDenied()) {
        throw NodeState.unchanged(node, e);
      }
      String error = Connection.reason(e);
      if (!error.contains(INVALID_RULE)) {
        throw new CommandFailedException(
            "nothing was changed: %s rejects the rules: %s"
                .formatted(node.address(), withoutSecrets(error, rules)));
      }
    } catch (IOException e) {
      throw NodeState.unchanged(node, e);
    }
  }

  /**
   * Why the node could not start again with this user. Servers accept these rules, but save them
   * without quoting. An aclfile is split only at spaces, so quotes do no harm there.
   */
  static Optional<String> whyUnloadable(NodeState node, String user, List<String> rules) {
    boolean hasQuote =
        Stream.concat(Stream.of(user), rules.stream())
            .anyMatch(text -> text.matches("(?s).*['\"].*"));
    String cause;
    if (hasQuote && node.setting("aclfile").isEmpty()) {
      cause = "a quote in its name or in a pattern. In a pattern, write ? instead";
    } else if (rules.stream().anyMatch(rule -> rule.matches("(?s)\\(.*\\)[ )].*"))) {
      cause = "a parenthesis that ends a selector too early";
    } else {
      return Optional.empty();
    }
    return Optional.of(
        "%s could not start again, because the saved user would have %s"
            .formatted(node.address(), cause));
  }

  /**
   * Fails the command if a copy of the user would get other rights from the node's roles.
   *
   * @param resident any user of that node
   */
  static void requireRoles(Endpoint node, AclRules resident, String name, AclRules user) {
    Optional<String> role = user.roleThatDiffersAt(resident);
    if (user.isEnabled() && role.isPresent()) {
      throw new CommandFailedException(
          TextValidator.visible(
              ("nothing was changed: the role '%s' of the user '%s' is missing or different on %s, and"
                      + " this command does not copy roles. Compare the nodes' ACL LIST, correct the role"
                      + " with ACL SETROLE, which needs Valkey 9.2, and run this command again")
                  .formatted(role.get(), name, node)));
    }
  }

  /** A rule that is no permission may be a hash, or a password without its ">". */
  private static String withoutSecrets(String error, List<String> rules) {
    for (int i = 0; i < rules.size(); i++) {
      String quoted = "'" + rules.get(i) + "'";
      if (!rules.get(i).matches("[-+~%&(].*") && error.contains(quoted)) {
        return error.replace(quoted, "number " + (i + 1));
      }
    }
    return error.replaceAll("'(?![-+~%&(]).*'", "'...'");
  }
}
