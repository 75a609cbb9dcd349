package io.sentinelha.core.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.model.NodeSnapshot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the replies to the commands of a role change determine its result. */
final class RoleChangeRequestTest {

  private boolean keepsSubscribers;
  private boolean forcesFullSync;
  private Endpoint target = new Endpoint("10.0.0.1", 6379);

  private static final String ABORTED =
      "-EXECABORT Transaction discarded because of previous errors.";

  private final List<String> heard = new CopyOnWriteArrayList<>();

  private Optional<String> refusal(boolean plain, String slaveof, String config, String exec)
      throws Exception {
    try (LinksUnderTest links = new LinksUnderTest();
        ScriptedServer server =
            new ScriptedServer(
                ScriptedServer.answering(
                    heard,
                    request ->
                        switch (request.split(" ", 2)[0]) {
                          case "SLAVEOF" -> slaveof;
                          case "CONFIG" -> config;
                          case "EXEC" -> exec;
                          default -> "+OK";
                        }))) {
      links.open(server.address(), ChannelKind.COMMAND);
      links.next(Event.ChannelOpened.class);
      links.send(
          new LinkRequest.ChangeRole(
              Optional.of(target),
              Guard.OFF,
              plain,
              OptionalLong.empty(),
              false,
              keepsSubscribers,
              false,
              forcesFullSync));
      Optional<String> error = links.next(Event.RoleChangeAnswered.class).error();
      links.send(new LinkRequest.Ping());
      links.next(Event.PingAnswered.class); // All before it was heard.
      return error;
    }
  }

  @Test
  void aPreparedTargetKeepsOnlyItsSubscribers() throws Exception {
    keepsSubscribers = true;

    assertThat(refusal(true, "+OK", "+OK", "+OK")).isEmpty();
    assertThat(heard).contains("CLIENT KILL TYPE normal").doesNotContain("CLIENT KILL TYPE pubsub");
  }

  @Test
  void onlyAServerThatLosesItsRoleDropsItsReplicas() throws Exception {
    assertThat(refusal(true, "+OK", "+OK", "+OK")).isEmpty();
    assertThat(heard).doesNotContain("CLIENT KILL TYPE slave");

    target = NodeSnapshot.NO_MASTER;
    assertThat(refusal(true, "+OK", "+OK", "+OK")).isEmpty();
    assertThat(heard).contains("CLIENT KILL TYPE slave");
  }

  @Test
  void aNodeThatIsResyncedIsAMasterOnlyWithinTheTransaction() throws Exception {
    forcesFullSync = true;

    assertThat(refusal(false, "+QUEUED", "+QUEUED", "*2\r\n+OK\r\n-ERR refused"))
        .contains("ERR refused");
    assertThat(heard).containsSequence("MULTI", "SLAVEOF NO ONE", "SLAVEOF 10.0.0.1 6379");
  }

  @Test
  void aFailedConfigRewriteDoesNotFailTheRoleChange() throws Exception {
    String replies = "*4\r\n+OK\r\n-ERR The server is running without a config file\r\n:1\r\n:0";

    assertThat(refusal(false, "+QUEUED", "+QUEUED", replies)).isEmpty();
    assertThat(heard).filteredOn(request -> request.startsWith("SLAVEOF")).hasSize(1);
  }

  @Test
  void aServerWithoutTransactionsChangesItsRoleAtOnce() throws Exception {
    assertThat(refusal(false, "+OK", "+OK", "-ERR unknown command 'EXEC'")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "-LOADING Redis is loading the dataset in memory, +QUEUED, LOADING",
    "-NOPERM this user has no permissions, +QUEUED, NOPERM",
    "+QUEUED, -ERR unknown command 'CONFIG', EXECABORT",
  })
  void theReportedErrorIsThatOfSlaveof(String slaveof, String config, String reason)
      throws Exception {
    assertThat(refusal(false, slaveof, config, ABORTED).orElse("")).startsWith(reason);
  }

  @Test
  void anErrorInsideTheTransactionFailsTheRoleChange() throws Exception {
    String replies = "*4\r\n-ERR REPLICAOF not allowed in cluster mode.\r\n+OK\r\n:0\r\n:0";

    assertThat(refusal(false, "+QUEUED", "+QUEUED", replies).orElse("")).contains("cluster mode");
  }

  @Test
  void aFailedRoleChangeDisconnectsNoClients() throws Exception {
    assertThat(refusal(true, "-LOADING it is", "+OK", "")).isPresent();
    assertThat(heard).noneMatch(request -> request.contains("KILL") || request.contains("REWRITE"));
  }

  @Test
  void writesResumeOnlyAfterADemotionOutsideATransaction() throws Exception {
    try (LinksUnderTest links = new LinksUnderTest();
        ScriptedServer server =
            new ScriptedServer(
                ScriptedServer.answering(
                    heard, request -> request.equals("EXEC") ? ABORTED : "+QUEUED"))) {
      links.open(server.address(), ChannelKind.COMMAND);
      links.next(Event.ChannelOpened.class);
      links.send(
          new LinkRequest.ChangeRole(
              Optional.of(new Endpoint("10.0.0.1", 6379)), Guard.OFF, false));
      links.send(new LinkRequest.PauseWrites(0, false));
      links.next(Event.RoleChangeAnswered.class);
      links.next(Event.WritesPaused.class);
      assertThat(heard).endsWith("EXEC", "SLAVEOF 10.0.0.1 6379", "CLIENT UNPAUSE");
    }
  }

  @ParameterizedTest
  @CsvSource({"true, CLIENT UNPAUSE", "false, CLIENT KILL TYPE slave"})
  void theDemotionOfASwitchoverEndsItsPauseInTheTransactionButAFenceDoesNot(
      boolean isDemotion, String last) throws Exception {
    try (LinksUnderTest links = new LinksUnderTest();
        ScriptedServer server =
            new ScriptedServer(ScriptedServer.answering(heard, request -> "+OK"))) {
      links.open(server.address(), ChannelKind.COMMAND);
      links.next(Event.ChannelOpened.class);
      links.send(new LinkRequest.PauseWrites(1_000, false, true));
      links.next(Event.WritesPaused.class);

      Endpoint master = isDemotion ? target : NodeSnapshot.NO_MASTER;
      links.send(new LinkRequest.ChangeRole(Optional.of(master), Guard.OFF, false));
      links.next(Event.RoleChangeAnswered.class);

      assertThat(heard).endsWith(last, "EXEC");
    }
  }

  @Test
  void aPendingFailoverIsAbortedInTheTransactionAndMayBeOverAlready() throws Exception {
    String replies = "*5\r\n-ERR No failover in progress.\r\n+OK\r\n+OK\r\n:0\r\n:0";
    try (LinksUnderTest links = new LinksUnderTest();
        ScriptedServer server =
            new ScriptedServer(
                ScriptedServer.answering(
                    heard, request -> request.equals("EXEC") ? replies : "+QUEUED"))) {
      links.open(server.address(), ChannelKind.COMMAND);
      links.next(Event.ChannelOpened.class);
      Optional<Endpoint> master = Optional.of(new Endpoint("10.0.0.1", 6379));
      links.send(new LinkRequest.ChangeRole(master, Guard.OFF, false, OptionalLong.empty(), true));
      assertThat(links.next(Event.RoleChangeAnswered.class).error()).isEmpty();
      assertThat(heard).containsSequence("MULTI", "FAILOVER ABORT", "SLAVEOF 10.0.0.1 6379");
    }
  }

  @ParameterizedTest
  @CsvSource({"+OK, true", "-NOPERM no permissions, false"})
  void aPromotionWaitsUntilEvictionHasStopped(String config, boolean isPromoted) throws Exception {
    try (LinksUnderTest links = new LinksUnderTest();
        ScriptedServer server =
            new ScriptedServer(
                ScriptedServer.answering(
                    heard, request -> request.startsWith("CONFIG") ? config : "+OK"))) {
      links.open(server.address(), ChannelKind.COMMAND);
      links.next(Event.ChannelOpened.class);
      links.send(new LinkRequest.ChangeRole(Optional.empty(), Guard.OFF, false).withoutEviction());
      links.send(new LinkRequest.Ping());
      assertThat(links.next(Event.RoleChangeAnswered.class).error().isEmpty())
          .isEqualTo(isPromoted);
      links.next(Event.PingAnswered.class);

      String stop = "CONFIG SET maxmemory-policy noeviction";
      if (isPromoted) {
        assertThat(heard).containsSubsequence(stop, "SLAVEOF NO ONE", "CONFIG REWRITE", "PING");
      } else {
        assertThat(heard).endsWith(stop, "PING").doesNotContain("SLAVEOF NO ONE");
      }
    }
  }

  @Test
  void aPeerIsAskedByTheNameThatTheMastersSettingsGive() throws Exception {
    try (LinksUnderTest links = new LinksUnderTest();
        ScriptedServer server =
            new ScriptedServer(ScriptedServer.answering(heard, request -> "+OK"))) {
      links.open(server.address(), ChannelKind.COMMAND);
      links.next(Event.ChannelOpened.class);
      links.send(
          new LinkRequest.IsDown(1, new Endpoint("10.0.0.1", 6379), 1, Optional.empty()),
          Map.of("SENTINEL", "XS"));
      links.next(Event.IsDownFailed.class);
      assertThat(heard).last().asString().startsWith("XS is-master-down");
    }
  }

  @Test
  void argumentsThatAnErrorRepeatsAreLeftOut() throws Exception {
    assertThat(
            refusal(
                true, "-ERR unknown command 'x', with args beginning with: 'secret'", "+OK", ""))
        .contains("ERR unknown command 'x'");
  }

  @ParameterizedTest
  @CsvSource({
    "-NOPERM no permissions, true",
    "-ERR unknown command 'SLAVEOF', true",
    "-ERR Invalid master port, false"
  })
  void aMasterThatCannotBeDemotedDoesNotCountAsPaused(String slaveof, boolean isRefused)
      throws Exception {
    try (LinksUnderTest links = new LinksUnderTest();
        ScriptedServer server =
            new ScriptedServer(
                ScriptedServer.answering(
                    heard, request -> request.startsWith("SLAVEOF") ? slaveof : "+OK"))) {
      links.open(server.address(), ChannelKind.COMMAND);
      links.next(Event.ChannelOpened.class);
      links.send(new LinkRequest.PauseWrites(1_000, false, false));
      assertThat(links.next(Event.WritesPaused.class).error()).isEmpty();
      links.send(new LinkRequest.PauseWrites(1_000, false, true));
      assertThat(links.next(Event.WritesPaused.class).error().isPresent()).isEqualTo(isRefused);
    }
  }
}
