package io.sentinelha.core.sim;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Notice;
import java.util.List;

/**
 * Mixes events and effects into the hash of a simulation run. The hash covers decisions only, so
 * that it survives a change of Java names or of message texts. The hash codes of enums are avoided
 * because they differ between processes.
 */
@SuppressWarnings("EnumOrdinal") // Ordinals keep the hash stable when a constant is renamed.
final class DecisionHash {

  private static final List<Class<?>> EVENTS = List.of(Event.class.getPermittedSubclasses());
  private static final List<Class<?>> REQUESTS =
      List.of(LinkRequest.class.getPermittedSubclasses());

  private DecisionHash() {}

  static void of(Event event, RunJournal journal) {
    switch (event) {
      case Event.Tick _ -> journal.mix(1);
      case Event.PingAnswered e ->
          journal.mix(link(2, e.link(), e.attempt()) + e.reply().ordinal());
      case Event.HelloHeard e ->
          journal.mix(link(3, e.link(), e.attempt()) + e.payload().hashCode());
      case Event.HelloAnswered e -> journal.mix(link(4, e.link(), e.attempt()));
      case Event.HelloTold e -> journal.mix(5L + e.payload().hashCode());
      case Event.InfoAnswered e ->
          journal.mix(link(6, e.link(), e.attempt()) + e.info().map(DecisionHash::of).orElse(0L));
      default -> rarer(event, journal);
    }
  }

  private static long of(io.sentinelha.core.engine.NodeInfo info) {
    return info.upstream().link().downSeconds()
        + 31 * info.upstream().offset().orElse(-1)
        + 961L * info.replication().attached().all().size();
  }

  private static void rarer(Event event, RunJournal journal) {
    switch (event) {
      case Event.IsDownAnswered e ->
          journal.mix(link(7, e.link(), e.attempt()) + e.leader().hashCode() + e.leaderEpoch());
      case Event.IsDownAsked e -> journal.mix(8L + e.candidate().hashCode() + 31 * e.epoch());
      case Event.ChannelOpened e ->
          journal.mix(link(9, e.link(), e.attempt()) + e.kind().ordinal());
      case Event.ChannelClosed e ->
          journal.mix(
              link(10, e.link(), e.attempt()) + e.kind().ordinal() + 31L * e.cause().ordinal());
      case Event.Saved e -> journal.mix(11 + 31 * e.version());
      default -> journal.mix(100L + EVENTS.indexOf(event.getClass()));
    }
  }

  static void of(Effect effect, RunJournal journal) {
    switch (effect) {
      case Effect.Send e -> journal.mix(link(12, e.link(), e.attempt()) + of(e.request()));
      case Effect.Announce e ->
          journal.mix(13L + e.notice().event().hashCode() + 31L * payload(e.notice()).hashCode());
      case Effect.Save e -> {
        journal.mix(14 + e.version());
        journal.mix(of(e.state()));
      }
      case Effect.Answer e -> journal.mix(15 + of(e.reply()));
      case Effect.Open e -> journal.mix(link(16, e.link(), e.attempt()) + e.kind().ordinal());
      case Effect.Close e -> journal.mix(link(17, e.link(), e.attempt()) + e.kind().ordinal());
      default -> journal.mix(18);
    }
  }

  private static long of(LinkRequest request) {
    if (request instanceof LinkRequest.Hello hello) {
      return 1L + hello.payload().hashCode();
    }
    if (request instanceof LinkRequest.IsDown question) {
      return 2L + question.epoch() * 31 + question.candidate().map(String::hashCode).orElse(0);
    }
    if (request instanceof LinkRequest.ChangeRole order) {
      return 3L + order.master().map(at -> at.host().hashCode() + at.port()).orElse(0);
    }
    if (request instanceof LinkRequest.PauseWrites pause) {
      return 4L + 31 * pause.millis();
    }
    return 100L + REQUESTS.indexOf(request.getClass());
  }

  /** The payload without the prose for operators, which comes last. */
  private static String payload(Notice notice) {
    int prose = notice.details().indexOf("reason=\"");
    if (prose >= 0) {
      return notice.details().substring(0, prose);
    }
    return notice.event().equals("+sentinel-same-id") ? "" : notice.details();
  }

  private static long of(DurableState state) {
    long sum = state.currentEpoch().value();
    for (DurableState.Primary p : state.primaries()) {
      sum = 31 * sum + p.configEpoch().value();
      sum = 31 * sum + p.leaderEpoch().value();
      sum = 31 * sum + p.address().host().hashCode();
      sum = 31 * sum + p.replicas().size() + 8L * p.peers().size();
    }
    return sum;
  }

  private static long of(EngineReply reply) {
    return reply instanceof EngineReply.DownState state
        ? (state.down() ? 1L : 2L) + state.leader().hashCode() + 31 * state.leaderEpoch()
        : 3;
  }

  private static long link(int kind, LinkId link, long attempt) {
    return kind + 64 * (link.value() + 4_096 * attempt);
  }
}
