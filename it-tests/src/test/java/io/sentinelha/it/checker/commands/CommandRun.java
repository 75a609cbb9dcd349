package io.sentinelha.it.checker.commands;

import io.sentinelha.it.checker.RuleViolation;
import io.sentinelha.it.checker.commands.CommandSchedule.AccidentKind;
import io.sentinelha.it.checker.commands.CommandVerdict.Attempt;
import io.sentinelha.it.checker.commands.CommandVerdict.MasterLoad;
import io.sentinelha.it.checker.commands.DataCommands.Backup;
import io.sentinelha.it.checker.commands.DataCommands.Restore;
import io.sentinelha.it.checker.commands.DataCommands.RestoreMode;
import io.sentinelha.it.checker.commands.GroupConfigs.InitFiles;
import io.sentinelha.it.checker.commands.GroupFacts.FactKind;
import io.sentinelha.it.checker.commands.GroupShape.LoginStyle;
import io.sentinelha.it.checker.commands.LoginCommands.ChangePassword;
import io.sentinelha.it.checker.commands.OperatorCommand.SavedData;
import io.sentinelha.it.checker.commands.OperatorCommand.Situation;
import io.sentinelha.it.checker.commands.OperatorShell.CommandResult;
import io.sentinelha.it.checker.commands.ScheduleStep.Activity;
import io.sentinelha.it.checker.commands.ScheduleStep.CopyFiles;
import io.sentinelha.it.checker.commands.SettingCommands.SetServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Applies one schedule to real processes, and throws at the first violation. */
final class CommandRun {

  /** Makes the first append-only file take seconds, as it would with real data. */
  private static final String SAVE_DELAY_MICROS = "5000";

  private final CommandSchedule schedule;
  private final CheckedGroup group;
  private final OperatorShell shell;
  private final OperatorFiles files;
  private final ApplicationData application;
  private final FactReader reader;
  private final Consumer<String> log;

  private GroupFacts facts = new GroupFacts("node0", Map.of());
  private Optional<SavedData> saved = Optional.empty();

  /** Whether the data has changed in a way that snapshots keep only after a save point. */
  private boolean needsSavePoint;

  private boolean hasCheckedIncludes;

  private CommandRun(
      CommandSchedule schedule,
      CheckedGroup group,
      OperatorShell shell,
      OperatorFiles files,
      Consumer<String> log) {
    this.schedule = schedule;
    this.group = group;
    this.shell = shell;
    this.files = files;
    this.application = new ApplicationData(group, schedule.seed());
    this.reader = new FactReader(group, schedule.accident().isPresent());
    this.log = log;
  }

  static void execute(CommandSchedule schedule, Path launcher, Path directory, Consumer<String> log)
      throws IOException, InterruptedException {
    try (OperatorShell shell = new OperatorShell(launcher, directory, log)) {
      GroupShape shape = schedule.shape();
      Optional<InitFiles> init =
          shape.logins() == LoginStyle.INIT ? Optional.of(shell.init(shape)) : Optional.empty();
      try (CheckedGroup group = new CheckedGroup(shape, launcher, directory, init)) {
        shell.writeLogins(group.profile());
        new CommandRun(schedule, group, shell, new OperatorFiles(group, directory), log).execute();
      }
    }
  }

  private void execute() throws IOException, InterruptedException {
    group.start(facts.master());
    application.fill(new GroupReadiness(group).awaitHealthy());
    facts = reader.read();
    group.saveSnapshots(facts);
    for (int i = 0; i < schedule.steps().size(); i++) {
      ScheduleStep step = schedule.steps().get(i);
      log.accept("step: " + step);
      switch (step) {
        case OperatorCommand command -> run(command, schedule.accidentAt(i));
        case CopyFiles copy -> remember(files.copy(copy.source(), master()));
        case ScheduleStep.StandbyTrip trip -> {
          GroupFacts expected = new StandbyCommands(group, shell, reader).run(trip, facts);
          facts = reader.read();
          RuleViolation.throwIfAny(
              trip.toString(), CommandVerdict.differences(expected, facts).stream().toList());
          needsSavePoint = true;
        }
        default -> perform((Activity) step);
      }
    }
    restart(schedule.killsFirst());
    restart(!schedule.killsFirst());
    if (schedule.steps().stream().anyMatch(CommandRun::changesOperatorPassword)) {
      requireWorkingProfile();
    }
  }

  private static boolean changesOperatorPassword(ScheduleStep step) {
    return step instanceof ChangePassword change && change.user().matches("admin|default");
  }

  private void perform(Activity activity) throws IOException, InterruptedException {
    ReplicaDrift drift = new ReplicaDrift(group, group.get(situation().ordinaryReplica()));
    switch (activity) {
      case DAMAGE_DATA -> application.damage(master());
      case FLUSH_DATA -> application.flush(master());
      case DRIFT_SETTING -> drift.changeSetting("maxmemory-policy", "volatile-ttl");
      case DRIFT_USER -> drift.changeUser();
      case DRIFT_TO_UNUSABLE_VALUE -> drift.changeSetting("min-replicas-to-write", "5");
      case FOLLOW_REMEDY -> run(drift.remedy(shell), Optional.empty());
    }
    needsSavePoint |= activity == Activity.DAMAGE_DATA || activity == Activity.FLUSH_DATA;
    facts = reader.read();
  }

  /** If an accident keeps the command from succeeding, the operator runs it again. */
  private void run(OperatorCommand command, Optional<AccidentKind> accident)
      throws IOException, InterruptedException {
    Situation situation = situation();
    CommandResult result = attempt(command, situation, accident);
    if (result.status() != 0
        && accident.isPresent()
        && recommendedCopy(command, result).isEmpty()) {
      result = attempt(command, situation, Optional.empty());
    }
    Optional<Path> copy = recommendedCopy(command, result);
    if (copy.isPresent()) {
      result = attempt(command, situation.withFile(copy.get()), Optional.empty());
    }
    int status = result.status();
    if (status == 0 && addsProxyPassword(command)) {
      group.giveProxiesNewPassword(facts);
    }
    if (!(command instanceof Backup || command instanceof Restore)) {
      log.accept("new connections");
      new GroupReadiness(group).awaitNewConnections(master());
    }
    if (command instanceof Restore restore && restore.mode() != RestoreMode.DRY_RUN) {
      needsSavePoint = status != 0 || !restore.mode().flushes();
    }
    if (command instanceof Backup && saved.isEmpty()) {
      remember(files.adoptFirstBackup());
    } else if (command instanceof Backup && !Files.exists(saved.orElseThrow().file())) {
      throw new RuleViolation(
          "a backup after a flush exited " + status + ", and deleted the only one with the data");
    }
  }

  private boolean addsProxyPassword(OperatorCommand command) {
    return command instanceof ChangePassword change
        && !change.finishes()
        && change.master().equals(GroupShape.MASTER)
        && change.user().equals(group.shape.proxyUser());
  }

  private Optional<Path> recommendedCopy(OperatorCommand command, CommandResult result)
      throws IOException {
    return command instanceof Restore && result.status() != 0
        ? files.recommendedCopy(saved.orElseThrow().file(), result.output())
        : Optional.empty();
  }

  private CommandResult attempt(
      OperatorCommand command, Situation situation, Optional<AccidentKind> accident)
      throws IOException, InterruptedException {
    CheckedProcess master = master();
    MasterLoad load = load(master);
    boolean isSlowedDown = command.equals(SetServer.APPEND_ONLY);
    if (isSlowedDown) {
      delaySaves(SAVE_DELAY_MICROS);
    }
    CommandResult result;
    if (accident.isPresent()) {
      result = new AccidentInjector(group, shell, log).run(accident.get(), command, situation);
    } else {
      shell.start(List.of(), command.arguments(situation), command.environment());
      result = shell.finish();
    }
    if (group.shape.peculiarity().conflictsWithRewrite() && result.output().contains("includ")) {
      followWarningAboutIncludes();
    }
    boolean setsSavePoints = command instanceof SetServer set && set.name().equals("save");
    if (setsSavePoints && result.output().contains("includ")) {
      followWarningAboutSavePoints();
    }
    GroupFacts before = facts;
    facts = reader.read();
    if (isSlowedDown) {
      delaySaves("0");
    }
    boolean offersCopy = recommendedCopy(command, result).isPresent();
    var attempt = new Attempt(command, situation, accident, before, result, offersCopy, facts);
    List<String> violations = new ArrayList<>(CommandVerdict.violations(attempt));
    if (accident.filter(AccidentKind::restartsNode).isEmpty()) {
      violations.addAll(CommandVerdict.violations(command, load(master).since(load)));
    }
    RuleViolation.throwIfAny(command.toString(), violations);
    return result;
  }

  /** The warning is the same for every group, so check-config must name the actual file. */
  private void followWarningAboutIncludes() throws IOException, InterruptedException {
    if (!hasCheckedIncludes) {
      Path main = master().directory.resolve(GroupConfigs.MAIN_FILE);
      String output = shell.run(List.of("check-config", main.toString())).output();
      if (!output.contains(GroupConfigs.INCLUDED_FILE)) {
        throw new RuleViolation("check-config does not report the included file");
      }
      hasCheckedIncludes = true;
    }
    group.emptyRewrittenIncludes();
  }

  private void followWarningAboutSavePoints() throws IOException, InterruptedException {
    for (CheckedProcess node : group.nodesOf(GroupShape.MASTER)) {
      Path main = node.directory.resolve(GroupConfigs.MAIN_FILE);
      if (Files.readString(main).contains(GroupConfigs.INCLUDED_FILE)
          && shell.run(List.of("check-config", main.toString())).output().contains("'save' line")) {
        group.moveSaveLinesUp(node);
      }
    }
  }

  private void restart(boolean kills) throws IOException, InterruptedException {
    String context = kills ? "restart with SIGKILL" : "clean restart";
    log.accept(context);
    if (kills && needsSavePoint) {
      group.saveSnapshots(facts);
    }
    GroupFacts expected = CommandVerdict.afterRestart(group.shape, facts);
    group.stop(facts, kills);
    group.start(facts.master());
    facts = reader.read();
    List<String> violations = new ArrayList<>();
    CommandVerdict.differences(expected, facts).ifPresent(violations::add);
    // A lossless group elects its master again after a restart.
    if (!facts.master().equals(expected.master()) && !group.shape.surroundings().isLossless()) {
      violations.add("there was a failover");
    }
    RuleViolation.throwIfAny(context, violations);
  }

  private void requireWorkingProfile() throws IOException, InterruptedException {
    for (String master : group.shape.masters()) {
      if (shell.run(List.of("call", master, "DBSIZE")).status() != 0) {
        throw new RuleViolation("the operator's profile no longer works for " + master);
      }
    }
  }

  private void delaySaves(String micros) throws IOException {
    for (CheckedProcess node : group.nodesOf(GroupShape.MASTER)) {
      node.call(group.shape.configCommand(), "SET", "rdb-key-save-delay", micros);
    }
  }

  private static MasterLoad load(CheckedProcess master) throws IOException {
    return new MasterLoad(master.counter("sync_full"), master.counter("total_net_input_bytes"));
  }

  private void remember(Path file) {
    saved = Optional.of(new SavedData(file, facts.of(facts.master(), FactKind.DATA)));
  }

  private Situation situation() {
    return new Situation(group.shape, facts, group.addresses(), saved);
  }

  private CheckedProcess master() {
    return group.get(facts.master());
  }
}
