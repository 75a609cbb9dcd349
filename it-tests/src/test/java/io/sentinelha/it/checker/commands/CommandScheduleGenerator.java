package io.sentinelha.it.checker.commands;

import io.sentinelha.it.checker.commands.CommandSchedule.Accident;
import io.sentinelha.it.checker.commands.CommandSchedule.AccidentKind;
import io.sentinelha.it.checker.commands.DataCommands.Backup;
import io.sentinelha.it.checker.commands.DataCommands.Restore;
import io.sentinelha.it.checker.commands.DataCommands.RestoreMode;
import io.sentinelha.it.checker.commands.GroupShape.LoginStyle;
import io.sentinelha.it.checker.commands.GroupShape.Peculiarity;
import io.sentinelha.it.checker.commands.GroupShape.PersistenceStyle;
import io.sentinelha.it.checker.commands.GroupShape.ServerProgram;
import io.sentinelha.it.checker.commands.LoginCommands.ChangePassword;
import io.sentinelha.it.checker.commands.LoginCommands.CreateUser;
import io.sentinelha.it.checker.commands.LoginCommands.RemoveUser;
import io.sentinelha.it.checker.commands.LoginCommands.RestrictUser;
import io.sentinelha.it.checker.commands.ScheduleStep.Activity;
import io.sentinelha.it.checker.commands.ScheduleStep.CopyFiles;
import io.sentinelha.it.checker.commands.SettingCommands.CopyConfig;
import io.sentinelha.it.checker.commands.SettingCommands.SetServer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Draws a schedule from a seed: a shape, two of an operator's tasks, the steps that its
 * surroundings call for, and perhaps an accident.
 */
final class CommandScheduleGenerator {

  private enum OperatorTask {
    RESTORE,
    SETTING,
    DRIFT,
    USERS,
    PASSWORD
  }

  private static final List<SetServer> SETTINGS =
      List.of(
          SetServer.MAXMEMORY,
          SetServer.valid("appendfsync", "always"),
          SetServer.valid("save", "7200 1 3600 100000"),
          SetServer.valid("timeout", "300"),
          SetServer.valid("slowlog-max-len", "64"),
          new SetServer("notify-keyspace-events", "Ex", "xE", false),
          SetServer.doubtful("maxmemory", "plenty"),
          SetServer.doubtful("maxmemory-policy", "volatile-lrm"),
          SetServer.doubtful("min-replicas-to-write", "5"),
          SetServer.doubtful("masterauth", "mistyped"));

  private final SplittableRandom random;
  private final GroupShape shape;
  private final List<ScheduleStep> steps = new ArrayList<>();

  private CommandScheduleGenerator(long seed, boolean hasSurroundings) {
    random = new SplittableRandom(seed);
    if (hasSurroundings) {
      var surroundings = new SurroundingsGenerator(new SplittableRandom(seed).split());
      shape = surroundings.surround(drawShape());
      steps.addAll(surroundings.drawSteps(shape));
    } else {
      shape = drawShape();
    }
  }

  static CommandSchedule draw(long seed) {
    return complete(seed, new CommandScheduleGenerator(seed, true));
  }

  /** Without TLS, a proxy or a lossless level. */
  static CommandSchedule drawPlain(long seed) {
    return complete(seed, new CommandScheduleGenerator(seed, false));
  }

  private static CommandSchedule complete(long seed, CommandScheduleGenerator generator) {
    generator.drawTasks().forEach(generator::add);
    return new CommandSchedule(
        seed,
        generator.shape,
        List.copyOf(generator.steps),
        generator.drawAccident(),
        generator.steps.contains(SetServer.APPEND_ONLY) || generator.percent(50));
  }

  /** Most seeds start few JVMs, which would take most of the processor time. */
  private GroupShape drawShape() {
    List<ServerProgram> servers = drawServers();
    LoginStyle logins = pick(List.of(LoginStyle.values()));
    Peculiarity peculiarity = pick(List.of(Peculiarity.values()));
    boolean isUnsuitable =
        switch (peculiarity) {
          case INCLUDED_USERS -> logins == LoginStyle.ACL_FILE || logins == LoginStyle.INIT;
          // The supervisors of a guarded group rewrite the files, and init's users name CONFIG.
          case TRAILING_INCLUDE, RENAMED_CONFIG -> logins == LoginStyle.INIT;
          default -> false;
        };
    PersistenceStyle persistence =
        percent(15)
            ? PersistenceStyle.NONE
            : pick(List.of(PersistenceStyle.SNAPSHOTS, PersistenceStyle.APPEND_ONLY));
    // The bundled server would rightly refuse a master that restarts empty.
    boolean mayDiffer =
        servers.size() == 3
            && (persistence != PersistenceStyle.NONE || !servers.contains(ServerProgram.BUNDLED));
    return new GroupShape(
        servers,
        percent(8) ? 3 : 1,
        logins,
        persistence,
        isUnsuitable ? Peculiarity.NONE : peculiarity,
        mayDiffer && percent(40),
        percent(20),
        Surroundings.NONE);
  }

  private List<ServerProgram> drawServers() {
    int share = random.nextInt(100);
    if (share < 7) {
      return List.of(ServerProgram.BUNDLED, ServerProgram.BUNDLED);
    }
    if (share < 30) {
      ServerProgram upgraded =
          pick(List.of(ServerProgram.REDIS_8, ServerProgram.VALKEY_9, ServerProgram.BUNDLED));
      return List.of(ServerProgram.REDIS_7, upgraded, ServerProgram.REDIS_7);
    }
    return Collections.nCopies(
        3, pick(List.of(ServerProgram.REDIS_7, ServerProgram.REDIS_8, ServerProgram.VALKEY_9)));
  }

  /** One of the tasks is that which the shape makes difficult. */
  private List<OperatorTask> drawTasks() {
    List<OperatorTask> others = new ArrayList<>(List.of(OperatorTask.values()));
    others.add(OperatorTask.RESTORE);
    if (shape.peculiarity().conflictsWithRewrite()) {
      others.remove(OperatorTask.DRIFT);
    }
    OperatorTask first =
        switch (shape.peculiarity()) {
          case LARGE_KEY, REPLICA_WITHOUT_FLUSHALL -> OperatorTask.RESTORE;
          case TRAILING_INCLUDE -> OperatorTask.SETTING;
          default -> shape.hasSecondMaster() ? OperatorTask.PASSWORD : pick(others);
        };
    others.removeIf(first::equals);
    OperatorTask second = pick(others);
    // After the password, the user "app" may be removed, but not before it.
    boolean isInOrder =
        second == OperatorTask.USERS || (first != OperatorTask.USERS && percent(50));
    return isInOrder ? List.of(first, second) : List.of(second, first);
  }

  private void add(OperatorTask task) {
    switch (task) {
      case RESTORE -> addRestore();
      case SETTING -> addSetting();
      case DRIFT -> addDrift();
      case USERS -> addUsers();
      case PASSWORD -> addPassword();
    }
  }

  private void addRestore() {
    List<SourceKind> sources = new ArrayList<>(List.of(SourceKind.values()));
    if (shape.persistence() != PersistenceStyle.APPEND_ONLY) {
      sources.removeIf(SourceKind::needsAppendOnlyFile);
    }
    if (shape.persistence() == PersistenceStyle.SNAPSHOTS) {
      sources.addAll(Collections.nCopies(2, SourceKind.LIVE_SNAPSHOT));
    }
    boolean isMixed = Set.copyOf(shape.servers()).size() > 1;
    SourceKind source = percent(isMixed ? 60 : 10) ? SourceKind.BACKUP : pick(sources);
    steps.add(source == SourceKind.BACKUP ? new Backup() : new CopyFiles(source));
    boolean flushes = percent(30);
    steps.add(flushes ? Activity.FLUSH_DATA : Activity.DAMAGE_DATA);
    if (flushes && source == SourceKind.BACKUP) {
      steps.add(new Backup());
    }
    if (percent(25)) {
      steps.add(new Restore(source, RestoreMode.DRY_RUN, false));
    }
    RestoreMode mode = percent(45) ? RestoreMode.REPLACE_ALL : pick(List.of(RestoreMode.values()));
    steps.add(new Restore(source, mode, percent(12)));
  }

  private void addSetting() {
    if (shape.peculiarity() == Peculiarity.TRAILING_INCLUDE) {
      steps.add(SetServer.MAXMEMORY);
    }
    boolean lacksFile = shape.persistence() != PersistenceStyle.APPEND_ONLY;
    steps.add(lacksFile && percent(60) ? SetServer.APPEND_ONLY : pick(SETTINGS));
  }

  private void addDrift() {
    if (shape.logins() != LoginStyle.INIT && !shape.surroundings().isLossless() && percent(15)) {
      steps.addAll(List.of(Activity.DRIFT_TO_UNUSABLE_VALUE, new CopyConfig(true, true)));
      return;
    }
    steps.add(pick(List.of(Activity.DRIFT_SETTING, Activity.DRIFT_USER)));
    steps.add(percent(60) ? Activity.FOLLOW_REMEDY : new CopyConfig(percent(50), false));
  }

  private void addUsers() {
    steps.add(pick(List.of(new CreateUser(), new RestrictUser())));
    if (percent(60)) {
      boolean isNeeded = shape.logins().hasNamedUsers() && percent(40);
      steps.add(
          new RemoveUser(isNeeded ? pick(List.of("admin", "replication", "supervisor")) : "app"));
    }
  }

  /** As the manual says, the first run for every master comes before any --finish. */
  private void addPassword() {
    String user =
        shape.logins().hasNamedUsers()
            ? pick(List.of("admin", "admin", "app", "replication", "supervisor"))
            : percent(85) ? "default" : "app";
    boolean isOnlyOnServers = shape.logins() == LoginStyle.TWO_REQUIREPASSES && percent(50);
    for (boolean finishes : percent(85) ? List.of(false, true) : List.of(false)) {
      for (String master : shape.masters()) {
        steps.add(new ChangePassword(master, user, finishes, isOnlyOnServers));
      }
    }
  }

  private Optional<Accident> drawAccident() {
    List<Accident> possible = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      for (AccidentKind kind : AccidentKind.values()) {
        if (steps.get(i) instanceof OperatorCommand command && canStrike(kind, command)) {
          possible.add(new Accident(kind, i));
        }
      }
    }
    return possible.isEmpty() || percent(20) ? Optional.empty() : Optional.of(pick(possible));
  }

  /** Leaves out the accidents that would harm the group even without a command. */
  private boolean canStrike(AccidentKind kind, OperatorCommand command) {
    // A replica that is left with a bad certificate needs a repair, not a second run.
    boolean breaksLink =
        command instanceof SetServer set && set.isDoubtful() && set.name().startsWith("tls-");
    boolean changesNoNode = command instanceof HarmfulCommand || command instanceof MonitorWithFile;
    if (breaksLink || changesNoNode) {
      return false;
    }
    boolean replicasAreSound =
        shape.peculiarity() != Peculiarity.REPLICA_WITHOUT_FLUSHALL
            && !steps.contains(Activity.DRIFT_TO_UNUSABLE_VALUE);
    return switch (kind) {
      case CTRL_C, COMMAND_KILLED -> true;
      case REPLICA_DOWN -> replicasAreSound;
      // A failover rewrites every file, and changes the direction of a drift.
      case MASTER_CRASH ->
          replicasAreSound
              && !shape.peculiarity().conflictsWithRewrite()
              && !(command instanceof CopyConfig)
              && !(command instanceof Restore restore
                  && restore.source() == SourceKind.LIVE_SNAPSHOT);
      // Redis exits if it cannot append a write, and the JVM's heap may be a file.
      case FULL_DISK ->
          command instanceof Backup || (!(command instanceof Restore) && !shape.isBundled());
    };
  }

  private boolean percent(int share) {
    return random.nextInt(100) < share;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
