package io.sentinelha.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.roster.Attempt;
import io.sentinelha.quorum.roster.Change;
import io.sentinelha.quorum.roster.Ledger;
import io.sentinelha.quorum.roster.Letter;
import io.sentinelha.quorum.roster.Member;
import io.sentinelha.quorum.roster.Message;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.quorum.roster.Refusal;
import io.sentinelha.quorum.roster.Removal;
import io.sentinelha.quorum.roster.Roster;
import io.sentinelha.quorum.roster.Saved;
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
final class JsonTest {

  private static final Member ONE = new Member(NodeName.parse("sup1@10.0.0.1"), "a".repeat(40));
  private static final Member TWO = new Member(NodeName.parse("sup2@[::1]:7"), "b".repeat(40));
  private static final Attempt FIRST = new Attempt(1, ONE.id());
  private static final Roster ROSTER =
      Roster.NONE
          .with(new Change.Found("c", List.of(ONE), new TreeMap<>(Map.of("m", "h 1"))), Epoch.ZERO)
          .with(new Change.Add(TWO), new Epoch(3))
          .with(new Change.Remove(ONE.id(), Removal.LEFT), new Epoch(4));
  private static final Ledger.Acceptance TAKEN =
      new Ledger.Acceptance(
          FIRST,
          new Change.Share(new TreeMap<>(Map.of("m", Optional.empty(), "n", Optional.of("h 2")))),
          new Epoch(9));

  static Stream<Message> messages() {
    return Stream.of(
        new Message.Prepare(2, FIRST),
        new Message.Promise(
            2,
            FIRST,
            Optional.of(TAKEN),
            new Epoch(3),
            Optional.of(new Message.Offer(ONE, new TreeMap<>(Map.of("m", "h 1"))))),
        new Message.Promise(2, FIRST, Optional.empty(), Epoch.ZERO, Optional.empty()),
        new Message.Accept(2, FIRST, new Change.Remove(ONE.id(), Removal.CLEANED), new Epoch(3)),
        new Message.Accepted(2, FIRST),
        new Message.Refused(2, FIRST, Attempt.NONE, 1),
        new Message.Agreed(2, new Change.Add(ONE), Epoch.ZERO),
        new Message.Agreed(1, new Change.Found("c", List.of(ONE), new TreeMap<>()), Epoch.ZERO),
        new Message.Agreed(2, new Change.Count(TWO.id()), Epoch.ZERO),
        new Message.Agreed(2, new Change.Forget(TWO.id()), Epoch.ZERO),
        new Message.Install(ROSTER),
        new Message.Beat(1, "10.0.0.1", 26_379, Map.of(TWO.id(), 5L)),
        new Message.Hail(),
        new Message.Present(1, true, 3),
        new Message.Ask(),
        new Message.Welcome("c", List.of(ONE.name())),
        new Message.Sorry(Refusal.BUSY, "why"),
        new Message.Ready("c"));
  }

  @ParameterizedTest
  @MethodSource("messages")
  void messages(Message message) throws IOException {
    Letter letter = new Letter("c", ONE, message);
    byte[] written = Json.MAPPER.writeValueAsBytes(letter);
    assertThat(Json.MAPPER.readValue(written, Letter.class)).isEqualTo(letter);
  }

  /** JSON keys come from record components, so a rename could change them unnoticed. */
  @Test
  void theWireFormatIsThatOfReleaseFba73d48() throws IOException {
    StringBuilder written = new StringBuilder();
    for (Message message : messages().toList()) {
      written.append(Json.MAPPER.writeValueAsString(new Letter("c", ONE, message))).append('\n');
    }
    assertThat(JsonTest.class.getResourceAsStream("messages-fba73d48.jsonl"))
        .hasContent(written.toString());
  }

  @Test
  void everyMessageTypeIsCovered() {
    long kinds =
        Stream.of(Message.class.getPermittedSubclasses())
            .flatMap(k -> k.isSealed() ? Stream.of(k.getPermittedSubclasses()) : Stream.of(k))
            .count();
    assertThat(messages().map(Object::getClass).distinct()).hasSize((int) kinds);
  }

  @Test
  void durableStateRoundTrips() throws IOException {
    Saved saved =
        new Saved(
            new Ledger(ROSTER, FIRST, Optional.of(TAKEN)),
            Optional.of(new Saved.Pledge("d", List.of(ONE.name()))),
            true,
            List.of(TWO.name()),
            List.of(Ledger.of(ROSTER)),
            new Epoch(7));
    String text = Json.MAPPER.writeValueAsString(saved);
    assertThat(Json.MAPPER.readValue(text, Saved.class)).isEqualTo(saved);
  }

  @Test
  void whatALaterReleaseAddsIsSkipped() throws IOException {
    String later = "{\"is\":\"sorry\",\"refusal\":\"BUSY\",\"why\":\"w\",\"colour\":{\"a\":1}}";
    assertThat(Json.MAPPER.readValue(later, Message.class))
        .isEqualTo(new Message.Sorry(Refusal.BUSY, "w"));
  }
}
