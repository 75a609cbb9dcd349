package io.sentinelha.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.Client;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.Guard;
import io.sentinelha.server.command.Families;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests when and in which order command guards are consulted. */
final class GuardsTest {

  private @Nullable Registry registry;
  private final TestEngine server = new TestEngine(families());
  private final List<Guard.Place> asked = new ArrayList<>();
  private final TestClient client = server.client();

  private List<CommandFamily> families() {
    List<CommandFamily> all = new ArrayList<>(Families.all());
    all.add(family -> registry = family);
    return all;
  }

  private Guard.Switch add(Guard.Place place, Guard guard) {
    return Objects.requireNonNull(registry).guard(place, guard);
  }

  @Test
  void aGuardIsAskedWhileItIsOnAndOnlyThen() {
    Guard.Switch memory = add(Guard.Place.MEMORY, this::memory);
    client.call("GET", "a");
    assertThat(asked).isEmpty();

    memory.set(true);
    client.call("GET", "a");
    assertThat(asked).containsExactly(Guard.Place.MEMORY);

    memory.set(false);
    client.call("GET", "a");
    assertThat(asked).hasSize(1);
  }

  @Test
  void guardsAreAskedInTheirOrderHoweverTheyWereSwitchedOn() {
    Guard.Switch stale = add(Guard.Place.STALE, this::stale);
    Guard.Switch memory = add(Guard.Place.MEMORY, this::memory);
    stale.set(true);
    memory.set(true);

    client.call("GET", "a");

    assertThat(asked).containsExactly(Guard.Place.MEMORY, Guard.Place.STALE);
  }

  @Test
  void guardsAboutTheClientAreAskedOnlyWhereSomethingIsSpecialAboutIt() {
    add(Guard.Place.FEED, this::feed).set(true);
    client.call("GET", "a");
    assertThat(asked).isEmpty();

    client.call("SUBSCRIBE", "news");
    client.call("PING");

    assertThat(asked).containsExactly(Guard.Place.FEED);
  }

  private @Nullable CommandError memory(Client who, Command command, Args args) {
    asked.add(Guard.Place.MEMORY);
    return null;
  }

  private @Nullable CommandError stale(Client who, Command command, Args args) {
    asked.add(Guard.Place.STALE);
    return null;
  }

  private @Nullable CommandError feed(Client who, Command command, Args args) {
    asked.add(Guard.Place.FEED);
    return null;
  }
}
