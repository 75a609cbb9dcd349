package io.sentinelha.core.config.directives;

import io.sentinelha.core.config.BadValue;
import io.sentinelha.core.config.DefaultUser;
import io.sentinelha.core.config.Problem;
import io.sentinelha.resp.acl.RuleReader;
import io.sentinelha.resp.acl.RuleReader.Login;
import io.sentinelha.resp.server.CommandTable;
import java.util.List;
import java.util.Optional;

/** {@code user NAME RULE ...}: who may log in, and what they may do. */
public final class UserDirective {

  public static final String NAME = "user";
  static final String FILE = "aclfile";
  private static final String DEFAULT = "default";
  private static final String COMMANDS = "/io/sentinelha/core/commands.txt";

  private UserDirective() {}

  static void apply(ServerDraft draft, Arguments args) throws BadValue {
    String name = args.text(0);
    List<String> rules = args.from(1).values();
    List<String> before = draft.users.get(name);
    if (rules.equals(before)) {
      throw BadValue.harmless(PrimaryDirectives.SAID, Problem.HIDDEN);
    }
    if (before != null) {
      throw new BadValue("must be given once for the user '" + name + "'");
    }
    Login login = read(name, rules);
    draft.users.put(name, rules);
    draft.letsSomebodyIn |=
        login.isEnabled() && (login.needsNoPassword() || !login.hashes().isEmpty());
    if (name.equals(DEFAULT)) {
      draft.defaultUser = Optional.of(new DefaultUser(login.needsNoPassword(), login.hashes()));
    }
  }

  /**
   * Why no supervisor starts with the file of users. As in Redis, it excludes user lines.
   *
   * @param isHere whether the file is one of this machine, and can be read
   */
  public static Optional<Problem> objection(Interpretation result, boolean isHere) {
    if (result.server.aclFile.isEmpty()) {
      return Optional.empty();
    }
    String name = result.server.aclFile.get();
    try {
      RuleReader.requireNoneBesideFile(result.server.users.keySet());
      if (isHere) {
        reader().read(result.server.directory.resolve(name));
      }
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of(result.problem(FILE, "cannot be used: " + e.getMessage()));
    }
  }

  private static RuleReader reader() {
    return new RuleReader(CommandTable.of(UserDirective.class, COMMANDS));
  }

  private static Login read(String name, List<String> rules) throws BadValue {
    try {
      return reader().read(name, rules);
    } catch (IllegalArgumentException e) {
      throw new BadValue("must have rules of Redis for the user '" + name + "': " + e.getMessage());
    }
  }
}
