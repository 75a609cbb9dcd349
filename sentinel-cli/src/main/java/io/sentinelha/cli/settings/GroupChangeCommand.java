package io.sentinelha.cli.settings;

import io.sentinelha.cli.client.ClientCommand;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Connection;
import io.sentinelha.cli.client.Consent;
import io.sentinelha.cli.client.DataGroup;
import io.sentinelha.cli.client.GroupAddresses;
import io.sentinelha.cli.client.InterruptHook;
import io.sentinelha.cli.client.MasterName;
import io.sentinelha.cli.client.Progress;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.cli.settings.ChangeReport.Result;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.TextValidator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Base class of the commands that change a group. It surveys all nodes, prints the subclass's plan,
 * asks for consent, and hands the plan's changes to a {@link Rollout}.
 */
@Command(
    exitCodeList = {
      "0:every node has applied and saved the change",
      "1:refused; nothing was changed",
      ClientCommand.NO_SUCH_MASTER,
      "6:a node could not be reached, or could not apply or save the change"
    })
public abstract class GroupChangeCommand extends ClientCommand {

  /** The result of the checks. */
  static final class Plan {
    private final List<String> steps = new ArrayList<>();
    private Optional<String> loss = Optional.empty();
    private final List<NodeChange> changes = new ArrayList<>();
    private Consumer<Rollout> action = rollout -> rollout.run(changes);

    Plan step(String description) {
      steps.add(description);
      return this;
    }

    /** Makes the command ask first; the text reads like "this deletes 5 keys". */
    Plan destroys(String what) {
      loss = loss.or(() -> Optional.of(TextValidator.visible(what)));
      return this;
    }

    Plan change(NodeChange change) {
      changes.add(change);
      return this;
    }

    Plan testsNewLinks() {
      return by(rollout -> rollout.withNewLinks().run(changes));
    }

    /** For a plan with several stages. By default, all changes form one. */
    Plan by(Consumer<Rollout> stages) {
      action = stages;
      return this;
    }
  }

  @Mixin MasterName.Leading master = new MasterName.Leading();

  @Option(names = "--dry-run", description = "Check and print the plan, but change nothing.")
  private boolean dryRun;

  @Option(names = "--yes", description = "Do not ask for confirmation.")
  private boolean yes;

  @Option(names = "--force", description = "Make the change even if a check refuses it.")
  private boolean force;

  final ChangeReport report = new ChangeReport();

  /** Those to which the command has connected. */
  final List<SupervisorState> supervisors = new ArrayList<>();

  /** Reads the arguments after the master's name, before any connection is made. */
  abstract void parse();

  /**
   * Checks the change, and changes nothing.
   *
   * @param nodes those that answer, the master first
   */
  abstract Plan plan(List<NodeState> nodes);

  NodeState.Users surveyedUsers() {
    return NodeState.Users.REQUIRED;
  }

  DataGroup connect() {
    return DataGroup.connect(new GroupAddresses(target, master.get()));
  }

  @Override
  public Integer call() {
    var _ = master.get();
    parse();
    try (DataGroup group = connect()) {
      group.nodes().forEach(n -> report.record(n.address(), ChangeReport.Result.UNCHANGED, ""));
      report.unreachable(group.missing());
      List<NodeState> nodes = NodeState.read(group, surveyedUsers());
      try {
        carryOut(plan(nodes));
      } finally {
        nodes.forEach(NodeState::close);
        supervisors.forEach(SupervisorState::close);
      }
    }
    printTable("NodeChangeList", report.items(), List.of("node", "result", "detail"));
    out().flush();
    report.requireComplete();
    return 0;
  }

  private void carryOut(Plan plan) {
    plan.steps.forEach(step -> err().println(TextValidator.visible(step)));
    SavingLimits.of(plan.changes).forEach(limit -> err().println(TextValidator.visible(limit)));
    err().flush();
    if (dryRun) {
      plan.loss.ifPresent(this::warn);
      err().println("dry run: nothing was changed");
    } else {
      plan.loss.ifPresent(loss -> Consent.SCRIPTS_NEED_YES.require(loss, yes));
      execute(plan);
    }
  }

  private void execute(Plan plan) {
    InterruptHook hook =
        InterruptHook.install(() -> {
          err().println("Interrupted: only some nodes may have the change. Run it again.");
          err().flush();
        });
    try {
      plan.action.accept(new Rollout(report, new Progress(err()), force));
    } finally {
      hook.remove();
    }
  }

  /** Fails the command, unless --force was given. */
  final void refuse(String why) {
    refuse(CommandFailedException.FAILED, why);
  }

  final void refuse(int status, String why) {
    if (!force) {
      throw new CommandFailedException(
          status,
          TextValidator.visible(
              "nothing was changed: " + why + ". To go on regardless, add --force"));
    }
  }

  final boolean isForced() {
    return force;
  }

  final GroupLogins logins(List<NodeState> nodes) {
    return new GroupLogins(nodes, policyForLogins(), target.access().dataNodeLogin());
  }

  private GroupPolicy policyForLogins() {
    try {
      return policy();
    } catch (CommandFailedException e) {
      warn("the proxies' logins were not checked: " + e.text());
      return GroupPolicy.of(Optional.empty());
    }
  }

  /** Asks the supervisor. A Redis Sentinel gives the defaults. */
  final GroupPolicy policy() {
    return GroupPolicy.of(new GroupAddresses(target, master.get()).status());
  }

  /** Names the group and its nodes, so that the operator notices a wrong one. */
  final String describe(List<NodeState> nodes) {
    return "%s (%s)"
        .formatted(
            master.get(),
            String.join(", ", nodes.stream().map(node -> node.address().toString()).toList()));
  }

  /** The operator's own supervisor comes last, so that an interrupted run can be repeated. */
  final void connectToSupervisors() {
    List<SupervisorClient> all = new ArrayList<>(target.peers(master.get()));
    all.add(target);
    for (SupervisorClient supervisor : all) {
      Endpoint address = supervisor.endpoint();
      try {
        supervisors.add(open(supervisor));
        report.record(address, Result.UNCHANGED, "");
      } catch (IOException e) {
        report.record(address, Result.UNREACHABLE, Connection.reason(e));
      }
    }
  }

  SupervisorState open(SupervisorClient supervisor) throws IOException {
    return SupervisorState.open(supervisor);
  }
}
