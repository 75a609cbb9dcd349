package io.sentinelha.core.link;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Event.FenceAnswered;
import io.sentinelha.core.engine.Event.FenceOutcome;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.link.Commands.Answer;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a replica says to REPLICATION FENCE, DEMOTE, FETCH and UNFENCE. */
final class FenceReply {

  /** Behind it stands the epoch in which the replica was fenced. */
  private static final Pattern STALE = Pattern.compile("STALEEPOCH .*?(\\d{1,18})");

  private FenceReply() {}

  static Event read(Effect.Send order, Request.FenceReplica request, Answer<List<Object>> answer) {
    if (answer.error().isPresent()) {
      return refusal(order, request.epoch(), answer.error().get());
    }
    List<Object> parts = answer.value().orElse(List.of());
    if (!request.up()) {
      return answer(order, FenceOutcome.FOLLOWS, request.epoch(), 0);
    }
    return parts.size() == 3 && parts.get(1) instanceof Long offset
        ? answer(order, FenceOutcome.FENCED, request.epoch(), offset)
        : answer(order, FenceOutcome.REFUSED, request.epoch(), 0);
  }

  static Event read(Effect.Send order, Request.FetchStream request, Answer<String> answer) {
    return answer
        .error()
        .map(error -> refusal(order, request.epoch(), error))
        .orElseGet(() -> answer(order, FenceOutcome.FOLLOWS, request.epoch(), 0));
  }

  private static Event refusal(Effect.Send order, long epoch, String error) {
    if (error.startsWith("ERR unknown command")) {
      return answer(order, FenceOutcome.UNKNOWN, epoch, 0);
    }
    Matcher stale = STALE.matcher(error);
    return stale.matches()
        ? answer(order, FenceOutcome.STALE, Long.parseLong(stale.group(1)), 0)
        : answer(order, FenceOutcome.REFUSED, epoch, 0);
  }

  private static Event answer(Effect.Send order, FenceOutcome what, long epoch, long offset) {
    return new FenceAnswered(order.link(), order.attempt(), what, epoch, offset);
  }
}
