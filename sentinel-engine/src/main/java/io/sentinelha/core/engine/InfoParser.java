package io.sentinelha.core.engine;

import io.sentinelha.core.engine.ListedReplica.State;
import io.sentinelha.core.engine.NodeFacts.AppendOnlyFile;
import io.sentinelha.core.engine.NodeFacts.Clients;
import io.sentinelha.core.engine.NodeFacts.DataLostBy;
import io.sentinelha.core.engine.NodeFacts.Handover;
import io.sentinelha.core.engine.NodeFacts.Keyspace;
import io.sentinelha.core.engine.NodeFacts.Link;
import io.sentinelha.core.engine.NodeFacts.Loading;
import io.sentinelha.core.engine.NodeFacts.Lossless;
import io.sentinelha.core.engine.NodeFacts.Memory;
import io.sentinelha.core.engine.NodeFacts.Outcome;
import io.sentinelha.core.engine.NodeFacts.Persistence;
import io.sentinelha.core.engine.NodeFacts.Replicas;
import io.sentinelha.core.engine.NodeFacts.Replication;
import io.sentinelha.core.engine.NodeFacts.Server;
import io.sentinelha.core.engine.NodeFacts.Snapshots;
import io.sentinelha.core.engine.NodeFacts.Sync;
import io.sentinelha.core.engine.NodeFacts.Upstream;
import io.sentinelha.core.engine.NodeFacts.Voting;
import io.sentinelha.quorum.snapshot.ServerVersion;
import io.sentinelha.quorum.snapshot.ServerVersion.Product;
import io.sentinelha.quorum.view.Position;
import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.quorum.view.View;
import io.sentinelha.quorum.view.ViewText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Reads the sections of {@link NodeFacts} from one INFO reply. */
final class InfoParser {

  /** A replica acknowledges every second, and the master counts in whole seconds. */
  private static final long USUAL_LAG_SECONDS = 2;

  private final InfoFields fields;
  private final boolean isBundled;
  private final Map<Integer, Long> keys = new TreeMap<>();
  private final Map<Integer, Long> expiring = new TreeMap<>();
  private boolean hasExpiringFields;

  InfoParser(String reply) {
    this.fields = new InfoFields(reply);
    this.isBundled = is("atomicvar_api", "java");
    fields.forEach("db", this::addDatabase);
  }

  private void addDatabase(String name, String value) {
    numberAfter("db", name)
        .ifPresent(database -> {
          keys.put(database, count(part(value, "keys")));
          expiring.put(database, count(part(value, "expires")));
          hasExpiringFields |= count(part(value, "subexpiry")) > 0;
        });
  }

  Server server() {
    List<String> modules = new ArrayList<>();
    fields.forEach(
        "module",
        (name, value) ->
            part(value, "name").filter(_ -> name.equals("module")).ifPresent(modules::add));
    return new Server(
        text("run_id"),
        find("availability_zone").filter(TextValidator::isId).orElse(""),
        version(),
        find("valkey_version"),
        List.copyOf(modules),
        count("server_time_usec"),
        find("config_file").map(path -> !path.isEmpty()),
        flag("cluster_enabled") || flag("sentinelha_list"),
        count("uptime_in_seconds") >= NodeFacts.SETTLED_MILLIS / 1_000);
  }

  /** Valkey and the bundled server report a redis_version as well. */
  private Optional<ServerVersion> version() {
    Product other = isBundled ? Product.BUNDLED : Product.REDIS;
    return version(Product.VALKEY, "valkey_version").or(() -> version(other, "redis_version"));
  }

  private Optional<ServerVersion> version(Product product, String field) {
    return find(field).flatMap(number -> ServerVersion.of(product, number, hasExpiringFields));
  }

  Clients clients() {
    return new Clients(
        count("connected_clients"),
        count("maxclients"),
        count(find("errorstat_READONLY").flatMap(value -> part(value, "count"))),
        successfulCalls("replicaof") + successfulCalls("slaveof"));
  }

  /** The supervisors test their permissions with calls that fail, and the server counts those. */
  private long successfulCalls(String command) {
    Optional<String> stats = find("cmdstat_" + command);
    return count(stats.flatMap(value -> part(value, "calls")))
        - count(stats.flatMap(value -> part(value, "failed_calls")));
  }

  Memory memory() {
    return new Memory(
        memoryUse(),
        count("used_memory_dataset"),
        count("java_dataset_max"),
        count("lazyfree_pending_objects"),
        count("number_of_cached_scripts"));
  }

  private MemoryUse memoryUse() {
    return new MemoryUse(
        count("maxmemory"),
        count("used_memory") - count("mem_not_counted_for_evict"),
        text("maxmemory_policy"));
  }

  Persistence persistence() {
    return new Persistence(
        new AppendOnlyFile(
            find("aof_enabled").map("1"::equals),
            is("aof_base_size", "0"),
            outcome("aof_last_write_status"),
            flag("aof_rewrite_in_progress"),
            flag("aof_rewrite_scheduled"),
            outcome("aof_last_bgrewrite_status"),
            count("aof_rewrites_consecutive_failures")),
        new Snapshots(
            flag("rdb_bgsave_in_progress"), outcome("rdb_last_bgsave_status"), count("rdb_saves")));
  }

  private Outcome outcome(String field) {
    return switch (find(field).orElse("")) {
      case "ok" -> Outcome.OK;
      case "err" -> Outcome.FAILED;
      default -> Outcome.UNKNOWN;
    };
  }

  Loading loading() {
    return new Loading(
        flag("loading"),
        count("loading_total_bytes"),
        count("loading_loaded_bytes"),
        count(find("loading_loaded_perc").map(value -> value.split("\\.", 2)[0])),
        count("loading_eta_seconds"));
  }

  Replication replication() {
    List<ListedReplica> listed = new ArrayList<>();
    fields.forEach(
        "slave",
        (name, line) -> numberAfter("slave", name).ifPresent(_ -> listed.add(replica(line))));
    long offset = number(find("master_repl_offset")).orElse(History.NO_OFFSET);
    long forkedAt = number(find("second_repl_offset")).orElse(-1);
    return new Replication(
        switch (text("role")) {
          case "master" -> Optional.of(Role.PRIMARY);
          case "slave" -> Optional.of(Role.REPLICA);
          default -> Optional.empty();
        },
        find("master_replid").map(id -> new History(id, text("master_replid2"), offset, forkedAt)),
        number(find("connected_slaves")),
        List.copyOf(listed),
        new Replicas(
            addresses(listed, _ -> true),
            addresses(listed, line -> !line.isOnline()),
            addresses(listed, line -> line.isOnline() && line.lagSeconds() > USUAL_LAG_SECONDS),
            integer(find("min_slaves_good_slaves")).orElse(-1)),
        find("master_failover_state").filter(state -> !state.equals("no-failover")).isPresent());
  }

  /** Before Redis 2.8, the line has no names. */
  private static ListedReplica replica(String value) {
    String line =
        value.startsWith("ip=") ? value : value.replaceFirst("([^,]*),([^,]*).*", "ip=$1,port=$2");
    return new ListedReplica(
        part(line, "ip").orElse(""),
        number(part(line, "port")).orElse(0),
        switch (part(line, "state").orElse("online")) {
          case "online" -> State.ONLINE;
          case "wait_bgsave" -> State.AWAITS_SNAPSHOT;
          default -> State.SYNCING;
        },
        number(part(line, "offset")).orElse(-1),
        number(part(line, "lag")).orElse(-1),
        part(line, "type").orElse("").equals("rdb-channel"));
  }

  private static List<Endpoint> addresses(
      List<ListedReplica> listed, Predicate<ListedReplica> filter) {
    return listed.stream()
        .filter(line -> !line.isSnapshotChannel() && filter.test(line))
        .flatMap(line -> line.address().filter(Endpoint::isReachable).stream())
        .toList();
  }

  Upstream upstream() {
    Optional<String> host = find("master_host").filter(name -> !name.isEmpty());
    int port = integer(find("master_port")).orElse(-1);
    return new Upstream(
        new Link(
            host.filter(_ -> port >= 0 && port <= 65_535)
                .map(name -> new Endpoint(IpLiteral.canonical(name).orElse(name), port)),
            find("master_link_status").map("up"::equals),
            number(find("master_link_down_since_seconds")).orElse(0),
            flag("master_refused_empty"),
            flag("master_lost_writes")),
        host.filter(_ -> !is("role", "master")),
        integer(find("slave_priority")),
        number(find("slave_repl_offset")),
        find("replica_announced").map(value -> !value.equals("0")),
        is("slave_read_only", "0"),
        flag("replica_incomplete"),
        new Sync(
            flag("master_sync_in_progress"),
            count("master_sync_read_bytes"),
            count("master_sync_total_bytes")));
  }

  /** Databases without keys are not listed, so only the heading shows that there are none. */
  Keyspace keyspace() {
    return new Keyspace(
        fields.hasHeading("# Keyspace") ? OptionalLong.of(sum(keys)) : OptionalLong.empty(),
        Collections.unmodifiableMap(keys),
        Collections.unmodifiableMap(expiring),
        count("evicted_keys"),
        count("rdb_changes_since_last_save"),
        keyStats());
  }

  private static long sum(Map<Integer, Long> byDatabase) {
    return byDatabase.values().stream().mapToLong(Long::longValue).sum();
  }

  private KeyStats keyStats() {
    long expiredInLoad = count("rdb_last_load_keys_expired");
    KeyStats.Load load = KeyStats.Load.UNKNOWN;
    if (count("rdb_last_load_keys_loaded") + expiredInLoad > 0 || (!isBundled && hasLoadedAof())) {
      load = KeyStats.Load.DATA;
    } else if (find("rdb_last_load_keys_loaded").isPresent()) {
      load = KeyStats.Load.NOTHING;
    }
    long dropped = count("expired_keys") + count("evicted_keys") + expiredInLoad;
    long skipped = isBundled ? 0 : count("unexpected_error_replies");
    boolean isWhole =
        flag("repl_backlog_active") && count("repl_backlog_histlen") < count("repl_backlog_size");
    return new KeyStats(
        sum(expiring),
        dropped,
        load,
        flag("aof_enabled"),
        skipped > 0,
        isBundled || !flag("aof_enabled") ? AofState.NONE : aof(),
        skipped,
        ModuleErrors.of(fields),
        isWhole ? number(find("repl_backlog_first_byte_offset")) : OptionalLong.empty(),
        memoryUse(),
        number(find("uptime_in_seconds")).orElse(Long.MAX_VALUE) <= Timings.RECONNECTED / 1_000);
  }

  /**
   * Redis leaves aof_base_size at 0 unless it loaded the file; a bundled server does not. Without
   * an RDB preamble the base can be empty, but a replica writes nothing before its first sync.
   */
  private boolean hasLoadedAof() {
    boolean isNewReplica =
        text("master_link_down_since_seconds").equals("-1") && count("slave_repl_offset") <= 1;
    return count("aof_base_size") > 0 || (isNewReplica && count("aof_current_size") > 0);
  }

  private AofState aof() {
    long base = count("aof_base_size");
    // Before Redis 7, the base is the whole file. Replayed commands count as changes.
    boolean hasWrites =
        count("aof_current_size") > base || count("rdb_changes_since_last_save") > 0;
    AofState.Content found = hasWrites ? AofState.Content.WRITES : AofState.Content.BASE_ONLY;
    OptionalLong received = number(find("total_net_repl_input_bytes"));
    // A master has received nothing since its promotion.
    long offset =
        number(find("slave_read_repl_offset"))
            .orElse(number(find("second_repl_offset")).orElse(0) - 1);
    return new AofState(
        hasLoadedAof() ? found : AofState.Content.NO_FILE,
        flag("aof_rewrite_in_progress") || flag("aof_rewrite_scheduled"),
        count("aof_rewrites"),
        text("aof_last_bgrewrite_status").equals("err"),
        received,
        received.orElse(0) - offset);
  }

  Lossless lossless() {
    return new Lossless(
        isBundled ? Optional.of(report()) : Optional.empty(),
        count("replication_fenced_epoch"),
        find("master_awaits_replicas"),
        flag("replication_awaits_term"),
        is("replication_leading", "0"),
        dataLostBy());
  }

  private Report report() {
    return new Report(
        text("replication_member"),
        ViewText.term(text("replication_promised")).orElse(Term.NONE),
        ViewText.view(text("replication_view")),
        ViewText.rank(text("replication_rank")).orElse(Rank.NONE),
        new Position(text("master_replid"), count("master_repl_offset")),
        flag("replication_witness"),
        flag("replication_leading"));
  }

  private DataLostBy dataLostBy() {
    return switch (find("replication_durability").orElse("")) {
      case "none" -> DataLostBy.RESTART;
      case "process" -> DataLostBy.REBOOT;
      default -> DataLostBy.NEITHER;
    };
  }

  Handover handover() {
    return new Handover(flag("hand_over_on_shutdown"), number(find("hand_over_wait_milliseconds")));
  }

  Voting voting() {
    Map<String, View> views = new LinkedHashMap<>();
    fields.forEach(
        "sentinelha_view",
        (_, value) -> {
          String[] parts = value.split(" ", 2);
          ViewText.view(parts[0])
              .filter(_ -> parts.length == 2)
              .ifPresent(view -> views.put(parts[1], view));
        });
    return new Voting(
        find("sentinelha_version").isPresent(),
        is("sentinelha_votes", "0"),
        flag("sentinelha_votes_in_tilt"),
        Collections.unmodifiableMap(views));
  }

  private Optional<String> find(String field) {
    return fields.find(field);
  }

  private String text(String field) {
    return find(field).orElse("");
  }

  private boolean is(String field, String value) {
    return find(field).equals(Optional.of(value));
  }

  private boolean flag(String field) {
    return is(field, "1");
  }

  private long count(String field) {
    return count(find(field));
  }

  /** 0 if the value is missing, negative or malformed. */
  private static long count(Optional<String> value) {
    return Math.max(0, number(value).orElse(0));
  }

  private static OptionalLong number(Optional<String> value) {
    try {
      return value.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(value.get()));
    } catch (NumberFormatException e) {
      return OptionalLong.empty();
    }
  }

  private static OptionalInt integer(Optional<String> value) {
    long number = number(value).orElse(Long.MAX_VALUE);
    return number == (int) number ? OptionalInt.of((int) number) : OptionalInt.empty();
  }

  /** The number in a name such as {@code db0}. */
  private static OptionalInt numberAfter(String prefix, String name) {
    return name.length() > prefix.length() && Character.isDigit(name.charAt(prefix.length()))
        ? integer(Optional.of(name.substring(prefix.length())))
        : OptionalInt.empty();
  }

  /** One part of a value such as {@code ip=10.0.0.2,port=6379}. */
  private static Optional<String> part(String value, String name) {
    for (String part : value.split(",", -1)) {
      if (part.startsWith(name) && part.startsWith("=", name.length())) {
        return Optional.of(part.substring(name.length() + 1));
      }
    }
    return Optional.empty();
  }
}
