package io.sentinelha.cli.settings;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.DataGroup;
import io.sentinelha.cli.client.ErrorReplyException;
import io.sentinelha.cli.client.GroupAddresses;
import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.cli.client.ProfileUpdate;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.cli.settings.ChangeReport.Result;
import io.sentinelha.cli.settings.PasswordSides.Side;
import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.status.RemedyCommands;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code change-password} command: replaces a password in two runs, with no failed login. */
@Command(
    name = "change-password",
    description = {
      "Changes a user's password on all data nodes and supervisors of a group, in two runs.",
      "",
      "The first run adds the new password wherever the user has one, and moves the logins of"
          + " replicas and supervisors, and your profile, to it. Then change the applications"
          + " and proxies. The second run, with --finish and the same password, removes all"
          + " others. For requirepass, the user is 'default'. The same two runs give an open group"
          + " its first password.",
      "",
      "The new password comes from a file, the environment variable "
          + NewPassword.VARIABLE
          + ", or a prompt."
    },
    footer = {
      "  sentinel change-password mymaster app",
      "  sentinel change-password mymaster app --finish"
    })
public final class ChangePasswordCommand extends GroupChangeCommand {

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "USER",
      hideParamSyntax = true,
      description = "The user whose password changes.")
  private Optional<String> argument = Optional.empty();

  @Option(names = "--finish", description = "Remove the old passwords.")
  private boolean finish;

  @Option(
      names = "--only",
      paramLabel = "servers|supervisors",
      description =
          "Change the user only there: if the two have different passwords, or to give the supervisors their first.")
  private Optional<Side> only = Optional.empty();

  @Mixin private NewPassword source = new NewPassword();
  private String user = "";
  private String password = "";

  /** The other masters that share the old password, and still need their first run. */
  private List<String> behind = List.of();

  @Override
  void parse() {
    List<String> given = master.following(argument.stream().toList());
    if (given.size() != 1) {
      throw usageError("give one USER after the master's name; for requirepass it is 'default'");
    }
    user = given.get(0);
    password = source.require(user);
    report.hide(password);
  }

  private Credentials newLogin() {
    return Credentials.NONE.withUser(user).withPassword(password);
  }

  /** An interrupted --finish may have removed the operator's own password from some processes. */
  private boolean mayHaveRemoved(Credentials login) {
    return finish && OperatorLogin.name(login).equals(user);
  }

  @Override
  DataGroup connect() {
    if (!mayHaveRemoved(target.access().dataNodeLogin())) {
      return super.connect();
    }
    try {
      DataGroup group = super.connect();
      if (group.missing().values().stream().noneMatch(why -> why.matches("(NOAUTH|WRONGPASS).*"))) {
        return group;
      }
      group.close();
    } catch (CommandFailedException e) {
      if (e.status() != CommandFailedException.ACCESS_DENIED) {
        throw e;
      }
    }
    return DataGroup.connect(new GroupAddresses(target.atDataNodesAs(newLogin()), master.get()));
  }

  @Override
  Plan plan(List<NodeState> nodes) {
    connectToSupervisors();
    PasswordSides sides = chooseSides(nodes);
    PasswordChange change = new PasswordChange(user, password);
    List<GroupStatus.Proxy> proxies = List.of();
    if (sides.servers()) {
      change.addNodes(nodes);
      GroupLogins logins = awaitSupervisorLogins(nodes);
      addSupervisorLogins(change, logins);
      proxies = logins.proxiesOf(user);
    }
    if (sides.supervisors()) {
      change.addSupervisors(supervisors);
    }
    change
        .withoutCommonPassword()
        .ifPresent(two ->
            refuse(
                "'%s' has different passwords on %s. If that is a mistake, make them equal first; 'sentinel copy-config' does it for data nodes"
                    .formatted(user, addresses(two))));
    OperatorLogin own = OperatorLogin.of(target, newLogin(), sides, nodes.get(0), change.isFirst());
    behind =
        new OtherMasters(target, user, sharedHashes(change, own), change.hash())
            .behind(master.get());
    Plan plan = finish ? planFinish(change, sides) : planStart(change);
    change.logins().stream()
        .collect(
            groupingBy(
                PasswordChange.Login::setting,
                TreeMap::new,
                mapping(login -> login.member().address().toString(), joining(", "))))
        .forEach((setting, where) -> plan.step("will set " + setting + " on " + where));
    if (change.isFirst() && only.isEmpty() && !sides.supervisors()) {
      plan.step("note: the supervisors get no password; --only supervisors gives them one");
    }
    if (!proxies.isEmpty()) {
      plan.step(
          "note: these proxies log in as '%s', and this command can neither change nor check their password: %s"
              .formatted(
                  user, proxies.stream().map(GroupStatus.Proxy::address).collect(joining(", "))));
    }
    change.addPassword().forEach(plan::change);
    change.moveLogins().forEach(plan::change);
    if (finish) {
      change.removeOldPasswords(GroupMember.class).forEach(plan::change);
    }
    return plan.by(rollout -> apply(rollout, change, own, nodes));
  }

  private PasswordSides chooseSides(List<NodeState> nodes) {
    PasswordSides sides =
        PasswordSides.of(
            only,
            nodes.stream().map(node -> node.user(user)).toList(),
            supervisors.stream().map(supervisor -> supervisor.user(user)).toList());
    if (!sides.servers() && !sides.supervisors()) {
      throw new CommandFailedException(
          TextValidator.visible(
              "nothing was changed: no user '%s' can log in to %s. To create or enable one, use 'sentinel set-user'"
                  .formatted(user, describe(nodes))));
    }
    sides
        .ambiguity()
        .ifPresent(what ->
            refuse(
                "'%s' has %s. Choose one with --only servers or --only supervisors"
                    .formatted(user, what)));
    return sides;
  }

  /** The old passwords that this master shares with others, through supervisors or the profile. */
  private Set<String> sharedHashes(PasswordChange change, OperatorLogin own) {
    Set<String> shared = new HashSet<>();
    if (only.isEmpty()) {
      shared.addAll(change.oldHashes(SupervisorState.class));
    }
    if (own.atServers() && new ProfileUpdate(connectionOptions).holdsDataNodeLogin()) {
      target.access().dataNodeLogin().password().map(AclRules::hash).ifPresent(shared::add);
    }
    return shared;
  }

  @Override
  SupervisorState open(SupervisorClient supervisor) throws IOException {
    try {
      return SupervisorState.open(supervisor);
    } catch (ErrorReplyException e) {
      if (!e.isAccessDenied() || !mayHaveRemoved(target.access().supervisorLogin())) {
        throw e;
      }
      return SupervisorState.open(supervisor.as(newLogin()));
    }
  }

  /** A change of their login, as by the previous run, makes the supervisors connect again. */
  private GroupLogins awaitSupervisorLogins(List<NodeState> nodes) {
    Poll poll = Poll.every(Duration.ofMillis(100)).atMost(Duration.ofSeconds(5));
    while (true) {
      GroupLogins logins = logins(nodes);
      if (supervisors.stream().allMatch(one -> logins.userOfSupervisor(one.id()).isPresent())
          || !poll.awaitNext()) {
        return logins;
      }
    }
  }

  private void addSupervisorLogins(PasswordChange change, GroupLogins logins) {
    for (SupervisorState supervisor : supervisors) {
      Optional<String> itsUser = logins.userOfSupervisor(supervisor.id());
      if (itsUser.isEmpty()) {
        refuse(
            "no data node shows as whom the supervisor %s logs in. Its user needs +client|setname"
                .formatted(supervisor.address()));
      } else if (itsUser.get().equals(user)) {
        change.addNodeLogin(supervisor, master.get());
      }
    }
  }

  private Plan planStart(PasswordChange change) {
    if (change.isFirst()) {
      return new Plan()
          .step("will prepare %s for the first password of '%s'".formatted(master.get(), user));
    }
    // Both runs would succeed, and leave the password valid that the operator wants to retire.
    if (!change.hasOldPasswords()
        && change.withOtherLogin().isEmpty()
        && !report.has(Result.UNREACHABLE)) {
      refuse("this is already the only password of '%s'. Give a new one".formatted(user));
    }
    return new Plan()
        .step(
            "will add the new password of '%s' in %s, on %s"
                .formatted(user, master.get(), holders(change)));
  }

  private Plan planFinish(PasswordChange change, PasswordSides sides) {
    if (!change.unprepared().isEmpty()) {
      throw new CommandFailedException(
          "nothing was changed: this is not yet a password of that user on %s. Check it, or run the command without --finish first"
              .formatted(addresses(change.unprepared())));
    }
    if (!change.isNewestPassword()) {
      refuse("another password was added after this one, so this seems to be the old one");
    }
    if (report.has(Result.UNREACHABLE)) {
      refuse(
          CommandFailedException.IN_DOUBT,
          report.nodes(Result.UNREACHABLE)
              + " cannot be reached, and may still use the old password. Start or remove it");
    }
    if (!behind.isEmpty()) {
      refuse(
          "the old password may still be needed for "
              + String.join(", ", behind)
              + ". First run "
              + firstRuns());
    }
    String action = change.isFirst() ? "require the password" : "remove the old passwords";
    Plan plan =
        new Plan()
            .step(
                "will %s of '%s' in %s, on %s"
                    .formatted(action, user, master.get(), holders(change)));
    if (change.isFirst() || change.hasOldPasswords()) {
      boolean isShared = sides.supervisors() && target.masters().size() > 1;
      plan.destroys(
          "this locks out every application and proxy that %s of '%s'%s"
              .formatted(
                  change.isFirst()
                      ? "reconnects without the password"
                      : "still has an old password",
                  user,
                  isShared ? ", also those of the supervisors' other masters" : ""));
    }
    return plan;
  }

  private String firstRuns() {
    String side = only.map(one -> " --only " + one.name().toLowerCase(Locale.ROOT)).orElse("");
    return behind.stream()
        .map(name ->
            "'sentinel change-password %s %s%s'"
                .formatted(RemedyCommands.quote(name), RemedyCommands.quote(user), side))
        .collect(joining(" and "));
  }

  private static String holders(PasswordChange change) {
    return addresses(change.holders().stream().map(PasswordChange.Holder::member).toList());
  }

  private static String addresses(List<GroupMember> members) {
    return members.stream().map(member -> member.address().toString()).collect(joining(", "));
  }

  /** Each stage is saved, so that no restart undoes one on which the next relies. */
  private void apply(
      Rollout rollout, PasswordChange change, OperatorLogin own, List<NodeState> nodes) {
    if (!rollout.run(change.addPassword()) || !isAppliedEverywhere()) {
      err().println("The group keeps its old logins, which every process accepts.");
      return;
    }
    own.useFor(target, nodes, supervisors);
    boolean hasMoved = rollout.run(change.moveLogins()) && isAppliedEverywhere();
    own.save(new ProfileUpdate(connectionOptions), behind)
        .map(TextValidator::visible)
        .ifPresent(err()::println);
    if (!hasMoved) {
      err().println("The old and the new logins remain valid.");
    } else if (!finish) {
      err().println(TextValidator.visible(nextSteps(change)));
    } else if (rollout.run(change.removeOldPasswords(NodeState.class))) {
      rollout.run(change.removeOldPasswords(SupervisorState.class));
    }
  }

  /** Only the hooks log in as "node", and a wrong password shows only at the next restart. */
  private String nextSteps(PasswordChange change) {
    String state = "Both passwords are valid now";
    String step =
        "Give the new one to the applications and proxies that use this user, and let a proxy's clients reconnect";
    if (change.isFirst()) {
      state = "The password is not required yet";
      step =
          "Give it to the applications and proxies, with the user name '%s', and let a proxy's clients reconnect"
              .formatted(user);
    } else if (user.equals(StandardUser.NODE.userName())) {
      step =
          "Write the new one into /etc/sentinel-ha/hooks.profile on each machine, or its server will not start again";
    }
    String others = behind.isEmpty() ? "" : "Also run " + firstRuns() + ". ";
    return "%s. %s%s. Then repeat this command with --finish.".formatted(state, others, step);
  }

  private boolean isAppliedEverywhere() {
    return !report.has(Result.FAILED) && (isForced() || !report.has(Result.UNREACHABLE));
  }
}
