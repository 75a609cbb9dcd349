package io.sentinelha.core.engine;

import io.sentinelha.quorum.history.Fork;
import io.sentinelha.quorum.history.ForkLog;
import io.sentinelha.quorum.history.ReplicationPosition;
import io.sentinelha.quorum.stock.ReplicaSetRecord;
import io.sentinelha.quorum.stock.ServerSet;
import io.sentinelha.quorum.stock.Succession;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A {@link StockMemory} as the {@code name=value} fields of a summary.
 *
 * <pre>
 * vouches=1
 * witness=RUN_ID
 * set-back=RUN_ID
 * forks=stock_fork_SEQUENCE_PARENT_CHILD:OFFSET,...
 * leader=EPOCH:ID
 * succession=EPOCH:ID:OFFSET:COMMITTED,CLOSED_ID,...
 * proxy=ADDRESS
 * set=EPOCH;LEADER;K/CONFIRMING,...;K/DECIDING,...
 * </pre>
 *
 * <p>{@link SkipMemory} has further ones.
 */
public final class StockText {

  private static final String SUCCESSION = "succession=";
  private static final String LEADER = "leader=";
  private static final String PROXY = "proxy=";
  private static final String SET = "set=";
  private static final String WITNESS = "witness=";
  private static final String SET_BACK = "set-back=";
  private static final String FORKS = "forks=";
  private static final Pattern ID = Pattern.compile("\\p{Alnum}{1,40}");
  private static final Pattern FORK =
      Pattern.compile("stock_fork_(\\d{1,15})_(" + ID + ")_(" + ID + ")(?:_followed)?:(\\d{1,18})");
  private static final Pattern START =
      Pattern.compile("(\\d{1,18}):(\\p{Alnum}{1,40}):(\\d{1,18}):([01])");
  private static final Pattern MAKER = Pattern.compile("(\\d{1,18}):(.+)");
  private static final Pattern SERVERS = Pattern.compile("([1-9]\\d{0,8})/(.+)");
  private static final Pattern RECORD = Pattern.compile("(\\d{1,18});([^;]+);([^;]+);([^;]+)");

  private StockText() {}

  /** Whether a run ID or a replication ID could be read back. */
  public static boolean fits(String id) {
    return ID.matcher(id).matches();
  }

  /** All fields but {@code vouches}, which a summary has near its start. */
  static List<String> format(StockMemory memory) {
    List<String> fields = new ArrayList<>();
    memory.witnesses().forEach(runId -> fields.add(WITNESS + runId));
    memory.setBack().forEach(runId -> fields.add(SET_BACK + runId));
    if (!memory.forks().equals(ForkLog.NONE)) {
      fields.add(FORKS + format(memory.forks()));
    }
    memory.leader().ifPresent(by -> fields.add(LEADER + by.epoch() + ":" + by.id()));
    memory.succession().ifPresent(last -> fields.add(SUCCESSION + format(last)));
    memory.replicaSet().ifPresent(saved -> fields.add(SET + format(saved)));
    memory.proxy().ifPresent(address -> fields.add(PROXY + address));
    fields.addAll(memory.skips().fields());
    return fields;
  }

  /** Skips a field that is unknown or malformed. */
  public static StockMemory parse(List<String> fields) {
    return new StockMemory(
        fields.contains("vouches=1"),
        NamedFields.values(fields, LEADER)
            .map(MAKER::matcher)
            .filter(Matcher::matches)
            .findFirst()
            .map(parts -> new StockMemory.Leader(Long.parseLong(parts.group(1)), parts.group(2))),
        NamedFields.values(fields, WITNESS).filter(StockText::fits).toList(),
        NamedFields.values(fields, SET_BACK).filter(StockText::fits).toList(),
        NamedFields.values(fields, FORKS).findFirst().map(StockText::forks).orElse(ForkLog.NONE),
        NamedFields.values(fields, SUCCESSION).findFirst().flatMap(StockText::succession),
        NamedFields.values(fields, SET).findFirst().flatMap(StockText::replicaSet),
        SkipMemory.parse(fields),
        NamedFields.values(fields, PROXY).findFirst().flatMap(Endpoint::parse));
  }

  private static String format(ForkLog forks) {
    return forks.entries().stream()
        .map(entry ->
            "stock_fork_%s_%s_%s:%s"
                .formatted(
                    entry.sequence(),
                    entry.fork().parent(),
                    entry.fork().child(),
                    entry.fork().offset()))
        .filter(FORK.asMatchPredicate())
        .collect(Collectors.joining(","));
  }

  private static ForkLog forks(String text) {
    return new ForkLog(
        Stream.of(text.split(",", -1))
            .map(FORK::matcher)
            .filter(Matcher::matches)
            .map(parts ->
                new ForkLog.Entry(
                    Long.parseLong(parts.group(1)),
                    new Fork(parts.group(2), parts.group(3), Long.parseLong(parts.group(4)))))
            .toList());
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
    return start.matches() && closed.stream().allMatch(StockText::fits)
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
