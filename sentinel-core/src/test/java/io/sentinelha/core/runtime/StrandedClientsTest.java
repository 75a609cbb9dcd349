package io.sentinelha.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Scripted replies of a master that was demoted at time 0. */
final class StrandedClientsTest {

  private static final String SUPERVISOR = "id=1 name=sentinel-0123abcd-cmd age=0 cmd=ping\n";
  private static final String READER = "id=2 name= age=0 cmd=get\n";

  private final StrandedClients stranded = new StrandedClients(0);
  private long now;
  private long errors = 7;
  private Optional<String> clients = Optional.of(SUPERVISOR + READER + "id=3 age=0 cmd=set\n");

  @Test
  void errorsFromBeforeTheDemotionDisconnectNoClient() {
    assertThat(poll(0)).isEmpty();
    assertThat(poll(0)).isEmpty();
  }

  @Test
  void onlyWritersAreDisconnectedHoweverOftenAndLateTheyWrite() {
    poll(0);
    for (int i = 0; i < 100; i++) {
      assertThat(poll(1)).containsExactly("ID 3");
    }
    assertThat(now).isGreaterThan(StrandedClients.BALANCER_LAG_MILLIS);
  }

  @Test
  void anUnrecognizableWriterCausesSweepsThatBackOff() {
    clients = Optional.of(SUPERVISOR + READER + "id=3 age=0 cmd=evalsha\n");
    poll(0);

    for (int rises : List.of(3, 6, 12)) {
      for (int i = 1; i < rises; i++) {
        assertThat(poll(1)).isEmpty();
      }
      assertThat(poll(1)).containsExactly("ID 2", "ID 3");
    }
  }

  @Test
  void aSweepSparesClientsThatConnectedLongAfterTheDemotion() {
    now = 600_000;
    clients = Optional.of(READER + "id=3 age=605 cmd=exec\n");
    poll(0);
    poll(1);
    poll(1);

    assertThat(poll(1)).containsExactly("ID 3");
  }

  @Test
  void withoutPermissionToListClientsAllAreSweptButOnlySoonAfterTheDemotion() {
    clients = Optional.empty();
    poll(0);
    poll(1);
    poll(1);
    assertThat(poll(1)).containsExactly("TYPE normal");

    now = StrandedClients.BALANCER_LAG_MILLIS;
    for (int i = 0; i < 20; i++) {
      assertThat(poll(1)).isEmpty();
    }
  }

  @Test
  void thousandsOfWritersAreDisconnectedWithOneCommand() {
    clients =
        Optional.of(
            IntStream.range(0, 2_000)
                .mapToObj(id -> "id=" + id + " cmd=set\n")
                .collect(Collectors.joining()));
    poll(0);

    assertThat(poll(1)).containsExactly("TYPE normal");
  }

  @Test
  void anUnansweredPollIsRepeatedOnlyAfterATimeout() {
    assertThat(stranded.onTick(0)).containsExactly(StrandedClients.ERRORS);
    assertThat(stranded.onTick(4_000)).isEmpty();
    assertThat(stranded.onTick(5_000)).containsExactly(StrandedClients.ERRORS);
  }

  /** Runs one poll after some new errors, and returns the filters of its CLIENT KILL commands. */
  private List<String> poll(int newErrors) {
    errors += newErrors;
    now += 2_000;
    List<String> kills = new ArrayList<>();
    Queue<List<String>> commands = new ArrayDeque<>(stranded.onTick(now));
    while (!commands.isEmpty()) {
      List<String> command = commands.remove();
      if (command.contains("KILL")) {
        kills.add(command.get(2) + " " + command.get(3));
      }
      commands.addAll(stranded.onReply(now, command, reply(command)));
    }
    return kills;
  }

  private Optional<List<String>> reply(List<String> command) {
    if (command.equals(StrandedClients.ERRORS)) {
      return Optional.of(List.of("# Errorstats\r\nerrorstat_READONLY:count=" + errors + "\r\n"));
    }
    if (command.equals(StrandedClients.WRITE_COMMANDS)) {
      return Optional.of(List.of("set", "del"));
    }
    return command.equals(StrandedClients.CLIENTS)
        ? clients.map(List::of)
        : Optional.of(List.of("1"));
  }
}
