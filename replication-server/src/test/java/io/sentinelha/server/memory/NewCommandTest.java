package io.sentinelha.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.Allocations;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.server.command.CommandFamilies;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.TestClient;
import io.sentinelha.server.engine.TestEngine;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A command that the memory budget has never heard of is refused cleanly, or runs to its end. */
final class NewCommandTest {

  private final TestEngine server = engine();
  private final TestClient client = server.client();

  private static TestEngine engine() {
    List<CommandFamily> families = new ArrayList<>(CommandFamilies.all());
    families.add(registry ->
        registry.table(NewCommandTest.class, "greedy.txt").on("greedy", NewCommandTest::greedy));
    return new TestEngine(families);
  }

  /** Deletes its key, replies and propagates, and then uses a structure as large as the heap. */
  private static void greedy(DataCall call) {
    if (call.find(1) != null) {
      call.remove(1);
    }
    call.reply().array(2).bulk(new byte[100_000]);
    call.propagate(call.args().bytes(0));
    Allocations.count(Runtime.getRuntime().maxMemory());
    call.reply().ok();
  }

  @Test
  void refusalDropsTheReplyAndTheEffectsButNotAnExpiry() {
    client.line("SET key value PX 5");
    server.pass(10);
    server.stream.clear();

    assertThat(client.line("GREEDY key")).startsWith("-OOM").hasLineCount(1);
    assertThat(server.stream).containsExactly("DEL key");
  }

  @Test
  void refusalKeepsTheOtherEffectsOfATransaction() {
    List.of("MULTI", "SET a 1", "GREEDY key", "SET b 2").forEach(client::line);

    assertThat(client.line("EXEC")).matches("\\*3\r\n\\+OK\r\n-OOM.*\r\n\\+OK\r\n");
    assertThat(server.stream).containsExactly("MULTI", "SET a 1", "SET b 2", "EXEC");
  }

  @Test
  void commandIsNotInterruptedAfterAChange() {
    client.line("SET key value");

    assertThat(client.line("GREEDY key")).endsWith("+OK\r\n");
  }

  @Test
  void commandOfTheMasterIsNotRefused() {
    client.client.attach(LinkRole.class, LinkRole.MASTER);

    assertThat(client.line("GREEDY key")).endsWith("+OK\r\n");
  }
}
