package io.sentinelha.core.link;

import io.sentinelha.core.engine.CandidateId;
import io.sentinelha.core.engine.CopyReport;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.GroupSummary;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.RoleAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Sends the requests that go to another supervisor. Each takes the peer's name for SENTINEL. */
record PeerRequests(LinkId link, long attempt, CommandSender to, Consumer<Event> sink) {
  private static final long MILLIS_PER_SECOND = 1_000;
  private static final CandidateId NO_CANDIDATE = new CandidateId("*", 0);

  void isDown(String sentinel, LinkRequest.IsDown question) {
    to.list(
        answer -> sink.accept(downState(question, answer)),
        sentinel,
        "is-master-down-by-addr",
        question.address().host(),
        Integer.toString(question.address().port()),
        Long.toString(question.epoch()),
        question
            .candidate()
            .map(id -> new CandidateId(id, question.electorate(), question.ordered()))
            .orElse(NO_CANDIDATE)
            .toString());
  }

  private Event downState(LinkRequest.IsDown question, Answer<List<Object>> answer) {
    List<Object> parts = answer.value().orElse(List.of());
    if (parts.size() == 3
        && parts.get(0) instanceof Long down
        && parts.get(1) instanceof String leader
        && parts.get(2) instanceof Long epoch) {
      return new Event.IsDownAnswered(link, attempt, question.masterId(), down == 1, leader, epoch);
    }
    return new Event.IsDownFailed(link, attempt, question.masterId());
  }

  void pauseFailovers(String sentinel, LinkRequest.PauseFailovers pause) {
    String verb = pause.millis() == 0 ? "RESUME" : "PAUSE";
    List<String> argv = new ArrayList<>(List.of(sentinel, verb, pause.name()));
    if (pause.millis() > 0) {
      long seconds = (pause.millis() + MILLIS_PER_SECOND - 1) / MILLIS_PER_SECOND;
      argv.addAll(List.of(Long.toString(seconds), "REASON", pause.reason()));
    }
    argv.addAll(List.of("STAMP", Long.toString(pause.stamp())));
    to.send(
        argv,
        e ->
            sink.accept(
                new Event.FailoversPaused(
                    link, attempt, pause.masterId(), pause.stamp(), e.isEmpty())));
  }

  void sendRemovals(String sentinel, LinkRequest.SendRemovals tell) {
    List<String> argv = new ArrayList<>(List.of(sentinel, "REMOVALS", tell.name()));
    tell.removals().forEach(removal -> argv.addAll(removal.tokens()));
    to.send(
        argv,
        e ->
            sink.accept(
                new Event.RemovalsAnswered(
                    link, attempt, tell.masterId(), tell.revision(), e.isEmpty())));
  }

  void sendSummary(String sentinel, LinkRequest.SendSummary send) {
    to.text(
        answer ->
            sink.accept(
                new Event.SummaryAnswered(
                    link, attempt, send.masterId(), answer.value().flatMap(GroupSummary::parse))),
        sentinel,
        "SUMMARY",
        send.name(),
        send.summary().toString());
  }

  void readCopies(String sentinel, LinkRequest.ReadCopies read) {
    to.text(
        answer ->
            sink.accept(
                new Event.CopiesAnswered(
                    link, attempt, read.masterId(), answer.value().flatMap(CopyReport::parse))),
        sentinel,
        "COPIES",
        read.name());
  }

  void tellRole(String sentinel, LinkRequest.TellRole tell) {
    to.text(
        answer ->
            sink.accept(
                new Event.RoleAnswered(
                    link,
                    attempt,
                    tell.masterId(),
                    answer.value().flatMap(RoleAnswer::parse),
                    answer.error().isPresent())),
        sentinel,
        "STANDBY",
        "RECORD",
        tell.name(),
        tell.record().toString());
  }
}
