package io.sentinelha.core.engine;

import io.sentinelha.quorum.history.ReplicationPosition;
import io.sentinelha.quorum.stock.ReplicaSetRecord;
import io.sentinelha.quorum.stock.ServerSet;
import io.sentinelha.quorum.stock.Succession;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parts of a {@link StockMemory} that are new since release 1.4.0, as {@code name=value} fields
 * of the state file and of a summary.
 *
 * <pre>
 * leader=EPOCH:ID
 * succession=EPOCH:ID:OFFSET:COMMITTED,CLOSED_ID,...
 * set=EPOCH;LEADER;K/CONFIRMING,...;K/DECIDING,...
 * </pre>
 *
 * <p>{@link SkipMemory} has further ones.
 */
public final class StockFields {

  private static final String SUCCESSION = "succession=";
  private static final String LEADER = "leader=";
  private static final String SET = "set=";
  private static final Pattern START =
      Pattern.compile("(\\d{1,18}):(\\p{Alnum}{1,40}):(\\d{1,18}):([01])");
  private static final Pattern MAKER = Pattern.compile("(\\d{1,18}):(.+)");
  private static final Pattern SERVERS = Pattern.compile("([1-9]\\d{0,8})/(.+)");
  private static final Pattern RECORD = Pattern.compile("(\\d{1,18});([^;]+);([^;]+);([^;]+)");

  private StockFields() {}

  public static List<String> of(StockMemory memory) {
    List<String> fields = new ArrayList<>();
    memory.leader().ifPresent(by -> fields.add(LEADER + by.epoch() + ":" + by.id()));
    memory.succession().ifPresent(last -> fields.add(SUCCESSION + format(last)));
    memory.replicaSet().ifPresent(saved -> fields.add(SET + format(saved)));
    fields.addAll(memory.skips().fields());
    return fields;
  }

  /** Adds these fields to a memory. One that is unknown or malformed is skipped. */
  public static StockMemory addTo(StockMemory memory, List<String> fields) {
    return NamedFields.values(fields, SUCCESSION)
        .findFirst()
        .flatMap(StockFields::succession)
        .map(last -> memory.withSuccession(Optional.of(last)))
        .orElse(memory)
        .with(SkipMemory.parse(fields))
        .withLeader(
            NamedFields.values(fields, LEADER)
                .map(MAKER::matcher)
                .filter(Matcher::matches)
                .findFirst()
                .map(parts ->
                    new StockMemory.Leader(Long.parseLong(parts.group(1)), parts.group(2))))
        .withReplicaSet(
            NamedFields.values(fields, SET).findFirst().flatMap(StockFields::replicaSet));
  }

  private static String format(Succession last) {
    String start =
        last.epoch()
            + ":"
            + last.start().id()
            + ":"
            + last.start().offset()
            + (last.isCommitted() ? ":1" : ":0");
    return String.join(",", Stream.concat(Stream.of(start), last.closed().stream()).toList());
  }

  private static Optional<Succession> succession(String text) {
    List<String> parts = List.of(text.split(",", -1));
    Matcher start = START.matcher(parts.get(0));
    List<String> closed = parts.subList(1, parts.size());
    return start.matches() && closed.stream().allMatch(StockMarks::canSave)
        ? Optional.of(
            new Succession(
                Long.parseLong(start.group(1)),
                ReplicationPosition.at(start.group(2), Long.parseLong(start.group(3))),
                closed,
                start.group(4).equals("1")))
        : Optional.empty();
  }

  private static String format(ReplicaSetRecord saved) {
    return "%s;%s;%s;%s"
        .formatted(
            saved.epoch(), saved.leader(), format(saved.confirming()), format(saved.deciding()));
  }

  private static Optional<ReplicaSetRecord> replicaSet(String text) {
    Matcher parts = RECORD.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    long epoch = Long.parseLong(parts.group(1));
    return servers(parts.group(3))
        .flatMap(confirming ->
            servers(parts.group(4))
                .map(rest -> ReplicaSetRecord.propose(epoch, parts.group(2), confirming, rest)));
  }

  static String format(ServerSet set) {
    return set.confirmations() + "/" + String.join(",", set.members());
  }

  static Optional<ServerSet> servers(String text) {
    Matcher parts = SERVERS.matcher(text);
    return Optional.of(parts)
        .filter(Matcher::matches)
        .map(p -> new ServerSet(List.of(p.group(2).split(",", -1)), Integer.parseInt(p.group(1))))
        .filter(set -> set.members().stream().allMatch(at -> Endpoint.parse(at).isPresent()));
  }
}
