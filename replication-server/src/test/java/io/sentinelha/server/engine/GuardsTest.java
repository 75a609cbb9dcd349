package io.sentinelha.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandGuard;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.server.command.CommandFamilies;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests when and in which order command guards are consulted. */
final class GuardsTest {

  private @Nullable DataCommandRegistry registry;
  private final TestEngine server = new TestEngine(families());
  private final List<CommandGuard.GuardStage> asked = new ArrayList<>();
  private final TestClient client = server.client();

  private List<CommandFamily> families() {
    List<CommandFamily> all = new ArrayList<>(CommandFamilies.all());
    all.add(family -> registry = family);
    return all;
  }

  private CommandGuard.Switch add(CommandGuard.GuardStage place, CommandGuard guard) {
    return Objects.requireNonNull(registry).guard(place, guard);
  }

  @Test
  void aGuardIsAskedWhileItIsOnAndOnlyThen() {
    CommandGuard.Switch memory = add(CommandGuard.GuardStage.MEMORY, this::memory);
    client.call("GET", "a");
    assertThat(asked).isEmpty();

    memory.set(true);
    client.call("GET", "a");
    assertThat(asked).containsExactly(CommandGuard.GuardStage.MEMORY);

    memory.set(false);
    client.call("GET", "a");
    assertThat(asked).hasSize(1);
  }

  @Test
  void guardsAreAskedInTheirOrderHoweverTheyWereSwitchedOn() {
    CommandGuard.Switch stale = add(CommandGuard.GuardStage.STALE, this::stale);
    CommandGuard.Switch memory = add(CommandGuard.GuardStage.MEMORY, this::memory);
    stale.set(true);
    memory.set(true);

    client.call("GET", "a");

    assertThat(asked)
        .containsExactly(CommandGuard.GuardStage.MEMORY, CommandGuard.GuardStage.STALE);
  }

  @Test
  void guardsAboutTheClientAreAskedOnlyWhereSomethingIsSpecialAboutIt() {
    add(CommandGuard.GuardStage.FEED, this::feed).set(true);
    client.call("GET", "a");
    assertThat(asked).isEmpty();

    client.call("SUBSCRIBE", "news");
    client.call("PING");

    assertThat(asked).containsExactly(CommandGuard.GuardStage.FEED);
  }

  private @Nullable CommandError memory(ServerClient who, Command command, Args args) {
    asked.add(CommandGuard.GuardStage.MEMORY);
    return null;
  }

  private @Nullable CommandError stale(ServerClient who, Command command, Args args) {
    asked.add(CommandGuard.GuardStage.STALE);
    return null;
  }

  private @Nullable CommandError feed(ServerClient who, Command command, Args args) {
    asked.add(CommandGuard.GuardStage.FEED);
    return null;
  }
}
