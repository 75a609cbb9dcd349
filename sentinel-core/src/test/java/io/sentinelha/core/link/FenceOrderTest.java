package io.sentinelha.core.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Event.FenceOutcome;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.Request;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What servers with and without fences, and with and without synchronous writes, answer. */
final class FenceOrderTest {

  private static final String DATA = "*3\r\n$1\r\na\r\n:1000\r\n:7";

  private final List<String> heard = new CopyOnWriteArrayList<>();

  private <T extends Event> T ask(Request request, Class<T> kind, Function<String, String> server)
      throws Exception {
    try (LinksUnderTest links = new LinksUnderTest();
        ScriptedServer node = new ScriptedServer(ScriptedServer.answering(heard, server))) {
      links.open(node.address(), ChannelKind.COMMAND);
      links.next(Event.ChannelOpened.class);
      links.send(request);
      T answer = links.next(kind);
      assertThat(links.log()).isEmpty();
      return answer;
    }
  }

  @ParameterizedTest
  @CsvSource({
    "-STALEEPOCH Epoch 7 is over: this replica was fenced in 12, STALE, 12",
    "-ERR unknown command 'REPLICATION', UNKNOWN, 7",
    "-NOTREPLICA This server follows nobody, REFUSED, 7",
    "+OK, REFUSED, 7"
  })
  void whatIsNoFenceSaysWhy(String reply, FenceOutcome outcome, long epoch) throws Exception {
    Event.FenceAnswered answer =
        ask(
            new Request.FenceReplica(7, true),
            Event.FenceAnswered.class,
            request -> request.startsWith("REPLICATION") ? reply : "+OK");
    assertThat(answer.outcome()).isEqualTo(outcome);
    assertThat(answer.epoch()).isEqualTo(epoch);
  }

  @Test
  void aFencedReplicaSaysHowFarItIsAndIsLetGoByTheSameEpoch() throws Exception {
    Event.FenceAnswered fenced =
        ask(
            new Request.FenceReplica(7, true),
            Event.FenceAnswered.class,
            request -> request.startsWith("REPLICATION") ? DATA : "+OK");
    assertThat(fenced.outcome()).isEqualTo(FenceOutcome.FENCED);
    assertThat(fenced.offset()).isEqualTo(1_000);

    Event.FenceAnswered free =
        ask(new Request.FenceReplica(7, false), Event.FenceAnswered.class, request -> "+OK");
    assertThat(free.outcome()).isEqualTo(FenceOutcome.FOLLOWS);
    assertThat(heard).contains("REPLICATION FENCE 7", "REPLICATION UNFENCE 7");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOrderToFollowSaysItsEpochFirstAndHoldsWhereThatIsUnknown(boolean plain) throws Exception {
    Optional<Endpoint> primary = Optional.of(new Endpoint("10.0.0.1", 6379));
    Event.RoleChangeAnswered answer =
        ask(
            new Request.ChangeRole(primary, Guard.OFF, plain, OptionalLong.of(7)),
            Event.RoleChangeAnswered.class,
            request ->
                switch (request.split(" ", 2)[0]) {
                  case "REPLICATION" -> "-ERR unknown command 'REPLICATION'";
                  case "EXEC" -> "*1\r\n+OK";
                  default -> "+OK";
                });

    assertThat(answer.error()).isEmpty();
    assertThat(heard).containsSubsequence("REPLICATION EPOCH 7", "SLAVEOF 10.0.0.1 6379");
    assertThat(heard).doesNotContainSequence("MULTI", "REPLICATION EPOCH 7");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, Guard.UNKNOWN})
  void aServerWithoutSynchronousWritesIsTold(int expected) throws Exception {
    String synced =
        expected == Guard.UNKNOWN ? "*0" : "*2\r\n$13\r\nsync-replicas\r\n$1\r\n" + expected;
    String guard =
        "*4\r\n$21\r\nmin-replicas-to-write\r\n$1\r\n2\r\n$20\r\nmin-replicas-max-lag\r\n$1\r\n3";
    Event.GuardRead read =
        ask(
            new Request.ReadGuard(),
            Event.GuardRead.class,
            request ->
                request.equals("CONFIG GET sync-replicas")
                    ? synced
                    : request.startsWith("CONFIG") ? guard : "+OK");
    assertThat(read.guard()).contains(new Guard(2, 3, expected));
    assertThat(new Guard(2, 3, 2).isMetBy(read.guard().orElseThrow())).isTrue();
  }
}
