package io.sentinelha.core.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.quorum.view.Member;
import io.sentinelha.quorum.view.ReplicaSet;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.quorum.view.View;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What servers with and without fences, and with and without synchronous writes, answer. */
final class FenceRequestTest {

  private static final String DATA = "*3\r\n$1\r\na\r\n:1000\r\n:7";

  private final List<String> heard = new CopyOnWriteArrayList<>();

  private <T extends Event> T ask(
      LinkRequest request, Class<T> kind, Function<String, String> server) throws Exception {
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

  static Stream<Arguments> protocolRequests() {
    Endpoint other = new Endpoint("10.0.0.1", 6379);
    Member member = new Member("a1", "10.0.0.1:6379");
    Term term = new Term(7, 42);
    View view = new View(9, term, 0, List.of(new ReplicaSet(1, List.of(member))));
    return Stream.of(
        arguments(new LinkRequest.FenceReplica(7, true), "FENCE 7", 7),
        arguments(new LinkRequest.FenceReplica(7, false), "UNFENCE 7", 0),
        arguments(new LinkRequest.Demote(7, other), "DEMOTE 7 10.0.0.1 6379", 7),
        arguments(new LinkRequest.FetchStream(7, other, 100, ""), "FETCH 7 10.0.0.1 6379 100", 7),
        arguments(
            new LinkRequest.FetchStream(7, other, 100, "abc"), "FETCH 7 10.0.0.1 6379 100 abc", 7),
        arguments(new LinkRequest.Promise(term), "PROMISE 7.42", 7),
        arguments(new LinkRequest.Lead(view, "run"), "LEAD 9/7.42.0;1,a1@10.0.0.1:6379 run", 7),
        arguments(new LinkRequest.AddMember(member), "ADD a1@10.0.0.1:6379", 0));
  }

  @ParameterizedTest
  @MethodSource("protocolRequests")
  void aProtocolRequestIsOneSubcommandAndItsAnswerNamesTheEpoch(
      LinkRequest request, String sent, long epoch) throws Exception {
    Event.ProtocolAnswered answer = ask(request, Event.ProtocolAnswered.class, any -> "+OK");

    assertThat(heard).contains("REPLICATION " + sent);
    assertThat(answer.epoch()).isEqualTo(epoch);
    assertThat(answer.error()).isEmpty();
  }

  @Test
  void onlyAnErrorReplyIsARefusal() throws Exception {
    LinkRequest fence = new LinkRequest.FenceReplica(7, true);

    assertThat(ask(fence, Event.ProtocolAnswered.class, replying(DATA)).error()).isEmpty();
    assertThat(ask(fence, Event.ProtocolAnswered.class, replying("-STALEEPOCH over")).error())
        .contains("STALEEPOCH over");
  }

  private static Function<String, String> replying(String reply) {
    return request -> request.startsWith("REPLICATION") ? reply : "+OK";
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRoleChangeSendsItsEpochFirstAndWorksWithoutEpochSupport(boolean plain) throws Exception {
    Optional<Endpoint> master = Optional.of(new Endpoint("10.0.0.1", 6379));
    Event.RoleChangeAnswered answer =
        ask(
            new LinkRequest.ChangeRole(master, Guard.OFF, plain, OptionalLong.of(7), false),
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
            new LinkRequest.ReadGuard(),
            Event.GuardRead.class,
            request ->
                request.equals("CONFIG GET sync-re*")
                    ? synced
                    : request.startsWith("CONFIG") ? guard : "+OK");
    assertThat(read.guard())
        .contains(new Guard(2, 3, expected, true)); // It has no sync-reads to correct.
    assertThat(new Guard(2, 3, 2).isMetBy(read.guard().orElseThrow())).isTrue();
  }
}
