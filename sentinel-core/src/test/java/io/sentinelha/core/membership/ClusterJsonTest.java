package io.sentinelha.core.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.roster.AcceptorState;
import io.sentinelha.quorum.roster.ClusterError;
import io.sentinelha.quorum.roster.ClusterMember;
import io.sentinelha.quorum.roster.ClusterMessage;
import io.sentinelha.quorum.roster.DurableClusterState;
import io.sentinelha.quorum.roster.Envelope;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.quorum.roster.ProposalNumber;
import io.sentinelha.quorum.roster.RemovalReason;
import io.sentinelha.quorum.roster.Roster;
import io.sentinelha.quorum.roster.RosterChange;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every cluster message and the durable state survive a JSON round trip. */
final class ClusterJsonTest {

  private static final ClusterMember ONE =
      new ClusterMember(NodeName.parse("sup1@10.0.0.1"), "a".repeat(40));
  private static final ClusterMember TWO =
      new ClusterMember(NodeName.parse("sup2@[::1]:7"), "b".repeat(40));
  private static final ProposalNumber FIRST = new ProposalNumber(1, ONE.id());
  private static final Roster ROSTER =
      Roster.NONE
          .with(
              new RosterChange.Bootstrap("c", List.of(ONE), new TreeMap<>(Map.of("m", "h 1"))),
              Epoch.ZERO)
          .with(new RosterChange.Add(TWO), new Epoch(3))
          .with(new RosterChange.Remove(ONE.id(), RemovalReason.LEFT), new Epoch(4));
  private static final AcceptorState.Acceptance TAKEN =
      new AcceptorState.Acceptance(
          FIRST,
          new RosterChange.UpdateSettings(
              new TreeMap<>(Map.of("m", Optional.empty(), "n", Optional.of("h 2")))),
          new Epoch(9));

  static Stream<ClusterMessage> messages() {
    return Stream.of(
        new ClusterMessage.Prepare(2, FIRST),
        new ClusterMessage.Promise(
            2,
            FIRST,
            Optional.of(TAKEN),
            new Epoch(3),
            Optional.of(new ClusterMessage.Founder(ONE, new TreeMap<>(Map.of("m", "h 1"))))),
        new ClusterMessage.Promise(2, FIRST, Optional.empty(), Epoch.ZERO, Optional.empty()),
        new ClusterMessage.Accept(
            2, FIRST, new RosterChange.Remove(ONE.id(), RemovalReason.CLEANED), new Epoch(3)),
        new ClusterMessage.Accepted(2, FIRST),
        new ClusterMessage.Refused(2, FIRST, ProposalNumber.NONE, 1),
        new ClusterMessage.Agreed(2, new RosterChange.Add(ONE), Epoch.ZERO),
        new ClusterMessage.Agreed(
            1, new RosterChange.Bootstrap("c", List.of(ONE), new TreeMap<>()), Epoch.ZERO),
        new ClusterMessage.Agreed(2, new RosterChange.AddVoter(TWO.id()), Epoch.ZERO),
        new ClusterMessage.Agreed(2, new RosterChange.RemoveVoter(TWO.id()), Epoch.ZERO),
        new ClusterMessage.Install(ROSTER),
        new ClusterMessage.Heartbeat(1, "10.0.0.1", 26_379, Map.of(TWO.id(), 5L)),
        new ClusterMessage.Probe(),
        new ClusterMessage.ProbeReply(1, true, 3),
        new ClusterMessage.JoinRequest(),
        new ClusterMessage.JoinOffer("c", List.of(ONE.name())),
        new ClusterMessage.JoinRefused(ClusterError.BUSY, "why"),
        new ClusterMessage.JoinReady("c"));
  }

  @ParameterizedTest
  @MethodSource("messages")
  void messages(ClusterMessage message) throws IOException {
    Envelope letter = new Envelope("c", ONE, message);
    byte[] written = ClusterJson.MAPPER.writeValueAsBytes(letter);
    assertThat(ClusterJson.MAPPER.readValue(written, Envelope.class)).isEqualTo(letter);
  }

  /** JSON keys come from record components, so a rename could change them unnoticed. */
  @Test
  void theWireFormatIsThatOfReleaseFba73d48() throws IOException {
    StringBuilder written = new StringBuilder();
    for (ClusterMessage message : messages().toList()) {
      written
          .append(ClusterJson.MAPPER.writeValueAsString(new Envelope("c", ONE, message)))
          .append('\n');
    }
    assertThat(ClusterJsonTest.class.getResourceAsStream("messages-fba73d48.jsonl"))
        .hasContent(written.toString());
  }

  @Test
  void everyMessageTypeIsCovered() {
    long kinds =
        Stream.of(ClusterMessage.class.getPermittedSubclasses())
            .flatMap(k -> k.isSealed() ? Stream.of(k.getPermittedSubclasses()) : Stream.of(k))
            .count();
    assertThat(messages().map(Object::getClass).distinct()).hasSize((int) kinds);
  }

  @Test
  void durableStateRoundTrips() throws IOException {
    DurableClusterState saved =
        new DurableClusterState(
            new AcceptorState(ROSTER, FIRST, Optional.of(TAKEN)),
            Optional.of(new DurableClusterState.Pledge("d", List.of(ONE.name()))),
            true,
            List.of(TWO.name()),
            List.of(AcceptorState.of(ROSTER)),
            new Epoch(7));
    String text = ClusterJson.MAPPER.writeValueAsString(saved);
    assertThat(ClusterJson.MAPPER.readValue(text, DurableClusterState.class)).isEqualTo(saved);
  }

  @Test
  void anAbsentNumberIsRejected() {
    String reply = "{\"is\":\"present\",\"members\":1,\"working\":true}";
    assertThatThrownBy(() -> ClusterJson.MAPPER.readValue(reply, ClusterMessage.class))
        .hasMessageContaining("'born'");
  }

  @Test
  void anAbsentOptionalIsEmpty() {
    String promise =
        "{\"is\":\"promise\",\"version\":2,\"attempt\":{\"number\":1,\"by\":\"a\"},\"voted\":0}";
    assertThat(ClusterJson.MAPPER.readValue(promise, ClusterMessage.class))
        .isEqualTo(
            new ClusterMessage.Promise(
                2, new ProposalNumber(1, "a"), Optional.empty(), Epoch.ZERO, Optional.empty()));
  }

  @Test
  void whatALaterReleaseAddsIsSkipped() throws IOException {
    String later = "{\"is\":\"sorry\",\"refusal\":\"BUSY\",\"why\":\"w\",\"colour\":{\"a\":1}}";
    assertThat(ClusterJson.MAPPER.readValue(later, ClusterMessage.class))
        .isEqualTo(new ClusterMessage.JoinRefused(ClusterError.BUSY, "w"));
  }
}
