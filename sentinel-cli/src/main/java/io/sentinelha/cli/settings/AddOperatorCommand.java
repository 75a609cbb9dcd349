package io.sentinelha.cli.settings;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.ProfileLogins;
import io.sentinelha.cli.client.ProfileUpdate;
import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.resp.lines.IoReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code add-operator} command: a personal login, which the logs and the history can name. */
@Command(
    name = "add-operator",
    description = {
      "Gives a person a login with all rights on a group's supervisors and data nodes.",
      "",
      "It draws a password, and writes a profile with it. The supervisors log each change with its"
          + " user, and a failover's record names who ordered it. 'sentinel remove-user' ends the login."
    },
    footer = "  sentinel add-operator mymaster alice alice.profile")
public final class AddOperatorCommand extends GroupChangeCommand {
  private static final int PASSWORD_BYTES = 24;

  @Parameters(
      index = "1..2",
      arity = "0..2",
      paramLabel = "USER FILE",
      hideParamSyntax = true,
      description = "The new user, and the profile to write.")
  private List<String> arguments = new ArrayList<>();

  private String user = "";
  private String password = "";
  private Path file = Path.of("");

  @Override
  void parse() {
    List<String> given = master.following(arguments);
    if (given.size() != 2 || !given.get(0).matches("\\w[\\w.@-]{0,63}")) {
      throw usageError(
          "give a USER of up to 64 letters, digits, '.', '_', '@' and '-', and then a FILE");
    }
    user = given.get(0);
    file = Path.of(given.get(1));
    password = Files.exists(file) ? earlierPassword() : drawPassword();
  }

  /** A run that has missed a process is repeated with its profile. So is one for another group. */
  private String earlierPassword() {
    String refusal =
        "nothing was changed: %s exists, and is no profile of '%s'. Name a new file"
            .formatted(file, user);
    try {
      Credentials login = ProfileLogins.read(Optional.of(file)).atSupervisors();
      return login
          .password()
          .filter(_ -> login.user().equals(Optional.of(user)))
          .orElseThrow(() -> new CommandFailedException(refusal));
    } catch (IllegalArgumentException e) {
      throw new CommandFailedException(refusal);
    }
  }

  private static String drawPassword() {
    byte[] drawn = new byte[PASSWORD_BYTES];
    new SecureRandom().nextBytes(drawn);
    return HexFormat.of().formatHex(drawn);
  }

  @Override
  Plan plan(List<NodeState> nodes) {
    connectToSupervisors();
    Stream<AclRules> existing =
        Stream.concat(
            nodes.stream().filter(node -> node.hasUser(user)).map(node -> node.user(user)),
            supervisors.stream().filter(one -> one.hasUser(user)).map(one -> one.user(user)));
    if (!existing.allMatch(rules -> rules.hashes().contains(AclRules.hash(password)))) {
      throw new CommandFailedException(
          "nothing was changed: the user '%s' exists. Choose another name, or first run 'sentinel remove-user'"
              .formatted(user));
    }
    List<NodeChange> changes = new ArrayList<>();
    nodes.forEach(node ->
        changes.add(create(node, node.hasUser(user), StandardUser.ADMIN.rulesOnDataNodes(false))));
    supervisors.forEach(one ->
        changes.add(create(one, one.hasUser(user), StandardUser.ADMIN.rulesOnSupervisors())));
    Plan plan =
        new Plan()
            .step(
                "will create the operator '%s' in %s, and on its supervisors"
                    .formatted(user, describe(nodes)));
    changes.forEach(plan::change);
    return plan.by(rollout -> {
      if (!Files.exists(file)) {
        writeProfile(); // First, or a failure would lose the password.
      }
      rollout.run(changes);
    });
  }

  private NodeChange create(GroupMember member, boolean exists, String rights) {
    String command = "ACL SETUSER %s on #%s %s".formatted(user, AclRules.hash(password), rights);
    List<String> words = List.of(command.split(" "));
    return new NodeChange(
        member, new NodeChange.Edit(words, exists ? words : List.of("ACL", "DELUSER", user)));
  }

  private void writeProfile() {
    try {
      new ProfileUpdate(connectionOptions)
          .saveAs(
              file,
              supervisors.stream().map(SupervisorState::address).toList(),
              Credentials.NONE.withUser(user).withPassword(password));
      err().println("wrote " + file + "; use it with --profile or SENTINEL_PROFILE");
    } catch (IOException e) {
      throw new CommandFailedException(
          "nothing was changed: cannot write " + file + " (" + IoReason.of(e) + ")");
    }
  }
}
