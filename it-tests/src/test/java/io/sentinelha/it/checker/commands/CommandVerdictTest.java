package io.sentinelha.it.checker.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.checker.commands.CommandSchedule.AccidentKind;
import io.sentinelha.it.checker.commands.CommandVerdict.Attempt;
import io.sentinelha.it.checker.commands.DataCommands.Restore;
import io.sentinelha.it.checker.commands.DataCommands.RestoreMode;
import io.sentinelha.it.checker.commands.GroupFacts.FactKind;
import io.sentinelha.it.checker.commands.GroupShape.LoginStyle;
import io.sentinelha.it.checker.commands.GroupShape.Peculiarity;
import io.sentinelha.it.checker.commands.GroupShape.PersistenceStyle;
import io.sentinelha.it.checker.commands.GroupShape.ServerProgram;
import io.sentinelha.it.checker.commands.OperatorCommand.SavedData;
import io.sentinelha.it.checker.commands.OperatorCommand.Situation;
import io.sentinelha.it.checker.commands.OperatorShell.CommandResult;
import io.sentinelha.it.checker.commands.SettingCommands.SetServer;
import io.sentinelha.testkit.FirstTier;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

@FirstTier
final class CommandVerdictTest {

  private static final GroupShape SHAPE =
      new GroupShape(
          List.of(ServerProgram.REDIS_7, ServerProgram.REDIS_7),
          1,
          LoginStyle.OPEN,
          PersistenceStyle.SNAPSHOTS,
          Peculiarity.NONE,
          false,
          false,
          Surroundings.NONE);

  private static final GroupFacts BEFORE =
      new GroupFacts("node0", Map.of())
          .replacing(SHAPE.nodes(), FactKind.SETTING, Map.of("timeout", "0"))
          .replacing(SHAPE.nodes(), FactKind.DATA, Map.of("0 cart:1", "damaged", "0 other", "new"));

  private static final Situation SITUATION =
      new Situation(
          SHAPE,
          BEFORE,
          Map.of(),
          Optional.of(new SavedData(Path.of("dump.rdb"), Map.of("0 cart:1", "whole"))));

  private static final SetServer TIMEOUT = SetServer.valid("timeout", "300");
  private static final GroupFacts HALFWAY =
      BEFORE.replacing(List.of("node1"), FactKind.SETTING, Map.of("timeout", "300"));

  private static final Optional<AccidentKind> CTRL_C = Optional.of(AccidentKind.CTRL_C);

  @Test
  void successMeansEveryNode() {
    assertThat(judge(TIMEOUT, Optional.empty(), 0, TIMEOUT.predict(SITUATION))).isEmpty();
    assertThat(judge(TIMEOUT, Optional.empty(), 0, HALFWAY))
        .containsExactly("it exited 0, but node0: setting [timeout] is '0', not '300'");
  }

  @Test
  void aRefusalNeedsAReasonAndChangesNothing() {
    assertThat(judge(TIMEOUT, Optional.empty(), 1, BEFORE))
        .containsExactly("it exited 1 without a reason");
    assertThat(judge(TIMEOUT, CTRL_C, 1, HALFWAY))
        .containsExactly("it refused, but node1: setting [timeout] is '300', not '0'");
    assertThat(judge(TIMEOUT, CTRL_C, 130, HALFWAY)).isEmpty();
  }

  @Test
  void anInterruptedRestoreLeavesNoPartOfAKeyAndNothingOutsideItsScopeChanged() {
    Restore all = new Restore(SourceKind.BACKUP, RestoreMode.REPLACE_ALL, false);
    Restore carts = new Restore(SourceKind.BACKUP, RestoreMode.OVERWRITE_CARTS, false);

    assertThat(judge(all, CTRL_C, 130, withData(Map.of()))).isEmpty();
    assertThat(judge(all, CTRL_C, 130, withData(Map.of("0 cart:1", "half")))).hasSize(1);
    assertThat(judge(carts, CTRL_C, 130, withData(Map.of("0 cart:1", "whole")))).hasSize(1);
  }

  @Test
  void aHarmfulCommandMustBeRefusedForItsOwnReason() {
    var harmful = new HarmfulCommand("set-server mymaster appendfsync no", "--yes");

    assertThat(harmful.wrongAnswer(new CommandResult(1, "add --yes"))).isEmpty();
    assertThat(harmful.wrongAnswer(new CommandResult(1, "connection refused"))).isPresent();
    assertThat(judge(harmful, Optional.empty(), 0, BEFORE)).hasSize(1);
  }

  @Test
  void onlyACrashExplainsAFailover() {
    GroupFacts moved = new GroupFacts("node1", BEFORE.values());

    assertThat(judge(TIMEOUT, CTRL_C, 130, moved)).containsExactly("it caused a failover");
    assertThat(judge(TIMEOUT, Optional.of(AccidentKind.MASTER_CRASH), 6, moved)).isEmpty();
  }

  @Test
  void aScheduleDependsOnlyOnItsSeed() {
    assertThat(CommandScheduleGenerator.draw(7))
        .isEqualTo(CommandScheduleGenerator.draw(7))
        .extracting(CommandSchedule::steps)
        .isNotEqualTo(CommandScheduleGenerator.draw(8).steps());
  }

  private static GroupFacts withData(Map<String, String> data) {
    return BEFORE.replacing(SHAPE.nodes(), FactKind.DATA, data);
  }

  private static List<String> judge(
      OperatorCommand command, Optional<AccidentKind> accident, int status, GroupFacts after) {
    return CommandVerdict.violations(
        new Attempt(
            command, SITUATION, accident, BEFORE, new CommandResult(status, ""), false, after));
  }
}
