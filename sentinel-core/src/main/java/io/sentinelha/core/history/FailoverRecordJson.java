package io.sentinelha.core.history;

import io.sentinelha.core.engine.Account;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts a failover record to the JSON that is stored and shown. The keys are a public API.
 *
 * @param offset wall-clock time minus engine time, in milliseconds
 */
record FailoverRecordJson(long offset) {

  private static final DateTimeFormatter MILLIS =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

  ObjectNode write(Account account) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("id", account.id());
    json.put("primary", account.primary());
    json.put("epoch", account.epoch());
    json.put("supervisor", account.supervisor());
    json.put("standing", wireName(account.standing()));
    json.put("cause", wireName(account.cause()));
    json.put("outcome", wireName(account.outcome()));
    json.put("reason", account.reason());
    json.put("from", account.from().toString());
    json.put("to", account.to().map(Object::toString).orElse(null));
    json.put("leader", account.leader().orElse(null));
    json.put("quorum", account.quorum());
    json.put("voters", account.voters());
    json.put("votesNeeded", account.needed());
    json.put("lastSignOfLife", time(account.lastSignOfLife()));
    json.put("outageMillis", number(account.outage()));
    ObjectNode phases = json.putObject("phaseMillis");
    account.phases().forEach((phase, millis) -> phases.put(wireName(phase), millis));
    ObjectNode loss = json.putObject("loss");
    account.loss().ifPresent(known -> write(known, loss));
    ObjectNode supervisors = json.putObject("supervisors");
    account.supervisors().forEach((id, address) -> supervisors.put(id, address.toString()));
    ArrayNode timeline = json.putArray("timeline");
    account.timeline().forEach(moment -> write(moment, timeline.addObject()));
    json.put("omitted", account.omitted());
    ArrayNode votes = json.putArray("votes");
    account.votes().forEach(vote -> write(vote, votes.addObject()));
    ArrayNode candidates = json.putArray("candidates");
    account.verdicts().forEach(verdict -> write(verdict, candidates.addObject()));
    return json;
  }

  private void write(Account.Moment moment, ObjectNode json) {
    json.put("at", time(moment.at()));
    json.put("what", wireName(moment.what()));
    json.put("subject", moment.subject());
    json.put("details", moment.details());
  }

  private void write(Account.Vote vote, ObjectNode json) {
    json.put("voter", vote.voter());
    json.put("state", wireName(vote.state()));
    json.put("candidate", vote.candidate().orElse(null));
    json.put("askedAt", time(vote.askedAt()));
    json.put("answeredAt", time(vote.answeredAt()));
  }

  private void write(Account.Verdict verdict, ObjectNode json) {
    json.put("replica", verdict.replica().toString());
    json.put("judgement", wireName(verdict.judgement()));
    json.put("reason", verdict.reason());
  }

  private void write(Account.Loss loss, ObjectNode json) {
    json.put("certainty", wireName(loss.certainty()));
    json.put("atLeastBytes", number(loss.bytes()));
    json.put("formerOffset", number(loss.formerOffset()));
    json.put("keptOffset", number(loss.keptOffset()));
    json.put("knownFrom", wireName(loss.knownFrom()));
    json.put("knownAt", time(loss.knownAt()));
    json.put("missingFrom", time(loss.missingFrom()));
    json.put("missingUntil", time(loss.missingUntil()));
  }

  private @Nullable String time(long moment) {
    return moment < 0 ? null : MILLIS.format(Instant.ofEpochMilli(moment + offset));
  }

  private static @Nullable Long number(OptionalLong value) {
    return value.isPresent() ? value.getAsLong() : null;
  }

  private static String wireName(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
