package io.sentinelha.core.engine;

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

/**
 * The parsed fields of an INFO reply from a data node or a peer. A missing field is empty, so that
 * the receiver can keep the previous value; only the link's downtime defaults to zero.
 *
 * @param zone its availability zone; empty if it reports none
 * @param replicas the replicas attached to the node
 * @param linkDownSeconds 0 if the replication link is up; -1 if it has not been up since the start
 * @param primary the master that a replica replicates from
 * @param refusesEmpty a bundled replica refuses to sync because its master is empty
 * @param isIncomplete a bundled replica had to skip a command from its master
 * @param keepsMore a bundled replica refuses to sync because its master restarted with less data
 * @param isSyncing a replica is receiving a full sync
 * @param isInCluster a data node is in cluster mode, or a supervisor has a member list
 * @param isOurKind the peer is a Sentinel HA supervisor, not a redis-sentinel
 * @param abstains the peer currently cannot vote
 * @param fencedIn the epoch of REPLICATION FENCE; 0 if the node is not fenced
 * @param isLongUp its uptime is at least {@link #SETTLED_MILLIS}
 * @param report its state in the failover protocol; empty unless it is a bundled server. The id is
 *     empty if it cannot make promises
 * @param keys in all databases
 * @param goodReplicas {@code min_slaves_good_slaves}
 * @param text the raw reply; no decision of the engine may depend on it
 * @param changes writes since the last snapshot; replication pings and PUBLISH do not count
 * @param isFailingOver whether a FAILOVER command is pending, so that it refuses REPLICAOF
 * @param synchronizing those of the replicas that await or receive a full sync
 * @param rememberedViews by master name: what a peer remembers of its lossless groups
 * @param silent those of the replicas that have missed an acknowledgement
 * @param hasConfigFile whether it was started from a file, which CONFIG REWRITE can update
 */
public record NodeInfo(
    Optional<String> runId,
    String zone,
    Optional<Role> role,
    List<Endpoint> replicas,
    long linkDownSeconds,
    Optional<Endpoint> primary,
    Optional<Boolean> linkUp,
    OptionalInt priority,
    OptionalLong replicaOffset,
    Optional<Boolean> announced,
    boolean refusesEmpty,
    Optional<History> history,
    OptionalInt goodReplicas,
    String text,
    boolean isIncomplete,
    boolean keepsMore,
    boolean isLoading,
    boolean isSyncing,
    boolean isInCluster,
    OptionalLong keys,
    boolean isOurKind,
    boolean abstains,
    long fencedIn,
    boolean isLongUp,
    Optional<Report> report,
    long changes,
    boolean isFailingOver,
    KeyStats keyStats,
    List<Endpoint> synchronizing,
    Map<String, View> rememberedViews,
    List<Endpoint> silent,
    boolean hasConfigFile) {

  /** After this uptime, a master's new writes outweigh the data that it lost in a restart. */
  public static final long SETTLED_MILLIS = 60_000;

  /** A replica acknowledges every second, and the master counts in whole seconds. */
  private static final long USUAL_LAG_SECONDS = 2;

  private static final String KEYSPACE = "# Keyspace";

  public NodeInfo {
    replicas = List.copyOf(replicas);
    synchronizing = List.copyOf(synchronizing);
    silent = List.copyOf(silent);
    rememberedViews = Collections.unmodifiableMap(new LinkedHashMap<>(rememberedViews));
  }

  /** Parses an INFO reply and skips malformed lines. */
  public static NodeInfo parse(String text) {
    return of(new InfoFields(text));
  }

  /** The same, for a caller that reads further fields. */
  public static NodeInfo of(InfoFields fields) {
    return new Parser(fields).finish(fields.reply());
  }

  /** The same reply from a master, which has no replication link. */
  public NodeInfo asMaster() {
    return new NodeInfo(
        runId,
        zone,
        Optional.of(Role.PRIMARY),
        replicas,
        0,
        Optional.empty(),
        Optional.empty(),
        priority,
        replicaOffset,
        announced,
        false,
        history,
        goodReplicas,
        text,
        isIncomplete,
        false,
        isLoading,
        false,
        isInCluster,
        keys,
        isOurKind,
        abstains,
        fencedIn,
        isLongUp,
        report,
        changes,
        isFailingOver,
        keyStats,
        synchronizing,
        rememberedViews,
        silent,
        hasConfigFile);
  }

  /** The same reply with other values for what depends on the node's clock. */
  public NodeInfo withDurations(long downSeconds, boolean hasLongUptime) {
    if (downSeconds == linkDownSeconds && hasLongUptime == isLongUp) {
      return this;
    }
    return new NodeInfo(
        runId,
        zone,
        role,
        replicas,
        downSeconds,
        primary,
        linkUp,
        priority,
        replicaOffset,
        announced,
        refusesEmpty,
        history,
        goodReplicas,
        text,
        isIncomplete,
        keepsMore,
        isLoading,
        isSyncing,
        isInCluster,
        keys,
        isOurKind,
        abstains,
        fencedIn,
        hasLongUptime,
        report,
        changes,
        isFailingOver,
        keyStats,
        synchronizing,
        rememberedViews,
        silent,
        hasConfigFile);
  }

  private static final class Parser {
    private final List<Endpoint> replicas = new ArrayList<>();
    private final List<Endpoint> synchronizing = new ArrayList<>();
    private final List<Endpoint> silent = new ArrayList<>();
    private final Map<String, View> rememberedViews = new LinkedHashMap<>();
    private final InfoFields fields;
    private OptionalLong keys;
    private long expiring;

    Parser(InfoFields fields) {
      this.fields = fields;
      // Databases without keys are not listed.
      keys = fields.hasHeading(KEYSPACE) ? OptionalLong.of(0) : OptionalLong.empty();
      fields.forEach("slave", this::attachedReplica);
      fields.forEach("db", (key, value) -> database(value));
      fields.forEach("sentinelha_view", (key, value) -> rememberedView(value));
    }

    private void rememberedView(String value) {
      int space = value.indexOf(' ');
      if (space > 0) {
        ViewText.view(value.substring(0, space))
            .ifPresent(view -> rememberedViews.put(value.substring(space + 1), view));
      }
    }

    private Optional<String> find(String key) {
      return fields.find(key);
    }

    private String text(String key) {
      return find(key).orElse("");
    }

    private boolean flag(String key) {
      return text(key).equals("1");
    }

    private void database(String value) {
      if (keys.isPresent() && value.startsWith("keys=")) {
        String[] parts = value.split(",", -1);
        keys = OptionalLong.of(keys.getAsLong() + number(field(parts, "keys")).orElse(0));
        expiring += number(field(parts, "expires")).orElse(0);
      }
    }

    private void attachedReplica(String key, String value) {
      if (key.length() < 6 || !Character.isDigit(key.charAt(5))) {
        return;
      }
      // Dual-channel replication lists the RDB connection as an extra replica.
      if (value.contains("type=rdb-channel")) {
        return;
      }
      String[] parts = value.split(",", -1);
      boolean named = value.startsWith("ip=");
      String host = named ? field(parts, "ip") : parts[0];
      String port = named || parts.length < 2 ? field(parts, "port") : parts[1];
      Optional<Endpoint> replica = endpoint(host, integer(port)).filter(Endpoint::isReachable);
      replica.ifPresent(replicas::add);
      if (!List.of("", "online").contains(field(parts, "state"))) {
        replica.ifPresent(synchronizing::add);
      } else if (number(field(parts, "lag")).orElse(0) > USUAL_LAG_SECONDS) {
        replica.ifPresent(silent::add);
      }
    }

    /** The value of a field such as {@code port=6379}; empty if there is none. */
    private static String field(String[] parts, String name) {
      for (String part : parts) {
        if (part.startsWith(name + "=")) {
          return part.substring(name.length() + 1);
        }
      }
      return "";
    }

    private static Optional<Endpoint> endpoint(String host, OptionalInt port) {
      boolean valid = !host.isEmpty() && port.isPresent();
      return valid && port.getAsInt() >= 0 && port.getAsInt() <= 65535
          ? Optional.of(new Endpoint(IpLiteral.canonical(host).orElse(host), port.getAsInt()))
          : Optional.empty();
    }

    private static Optional<Role> roleOf(String value) {
      return switch (value) {
        case "master" -> Optional.of(Role.PRIMARY);
        case "slave" -> Optional.of(Role.REPLICA);
        default -> Optional.empty();
      };
    }

    private static OptionalLong number(String value) {
      try {
        return value.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(value));
      } catch (NumberFormatException e) {
        return OptionalLong.empty();
      }
    }

    private static OptionalInt integer(String value) {
      return number(value).stream().filter(n -> n == (int) n).mapToInt(n -> (int) n).findAny();
    }

    NodeInfo finish(String reply) {
      String zone = text("availability_zone");
      long offset = number(text("master_repl_offset")).orElse(History.NO_OFFSET);
      long forkedAt = number(text("second_repl_offset")).orElse(-1);
      boolean isBundled = text("atomicvar_api").equals("java"); // True of every release.
      return new NodeInfo(
          find("run_id"),
          TextValidator.isId(zone) ? zone : "",
          roleOf(text("role")),
          replicas,
          number(text("master_link_down_since_seconds")).orElse(0),
          endpoint(text("master_host"), integer(text("master_port"))),
          find("master_link_status").map("up"::equals),
          integer(text("slave_priority")),
          number(text("slave_repl_offset")),
          find("replica_announced").map(value -> !value.equals("0")),
          flag("master_refused_empty"),
          find("master_replid")
              .map(id -> new History(id, text("master_replid2"), offset, forkedAt)),
          integer(text("min_slaves_good_slaves")),
          reply,
          flag("replica_incomplete"),
          flag("master_lost_writes"),
          flag("loading"),
          flag("master_sync_in_progress"),
          flag("cluster_enabled") || flag("sentinelha_list"),
          keys,
          find("sentinelha_version").isPresent(),
          text("sentinelha_votes").equals("0"),
          number(text("replication_fenced_epoch")).orElse(0),
          number(text("uptime_in_seconds")).orElse(0) >= SETTLED_MILLIS / 1_000,
          isBundled ? Optional.of(report(Math.max(0, offset))) : Optional.empty(),
          number(text("rdb_changes_since_last_save")).orElse(0),
          find("master_failover_state").filter(state -> !state.equals("no-failover")).isPresent(),
          keyStats(isBundled),
          synchronizing,
          rememberedViews,
          silent,
          !text("config_file").isEmpty());
    }

    private KeyStats keyStats(boolean isBundled) {
      long expiredInLoad = count("rdb_last_load_keys_expired");
      KeyStats.Load load = KeyStats.Load.UNKNOWN;
      if (count("rdb_last_load_keys_loaded") + expiredInLoad > 0
          || (!isBundled && hasLoadedAof())) {
        load = KeyStats.Load.DATA;
      } else if (find("rdb_last_load_keys_loaded").isPresent()) {
        load = KeyStats.Load.NOTHING;
      }
      long dropped = count("expired_keys") + count("evicted_keys") + expiredInLoad;
      long skipped = isBundled ? 0 : count("unexpected_error_replies");
      boolean isWhole =
          flag("repl_backlog_active") && count("repl_backlog_histlen") < count("repl_backlog_size");
      return new KeyStats(
          expiring,
          dropped,
          load,
          flag("aof_enabled"),
          skipped > 0,
          isBundled || !flag("aof_enabled") ? AofState.NONE : aof(),
          skipped,
          ModuleErrors.of(fields),
          isWhole ? number(text("repl_backlog_first_byte_offset")) : OptionalLong.empty(),
          new MemoryUse(
              count("maxmemory"),
              count("used_memory") - count("mem_not_counted_for_evict"),
              text("maxmemory_policy")),
          number(text("uptime_in_seconds")).orElse(Long.MAX_VALUE) <= Timings.RECONNECTED / 1_000);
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
      OptionalLong received = number(text("total_net_repl_input_bytes"));
      // A master has received nothing since its promotion.
      long offset = number(text("slave_read_repl_offset")).orElse(count("second_repl_offset") - 1);
      return new AofState(
          hasLoadedAof() ? found : AofState.Content.NO_FILE,
          flag("aof_rewrite_in_progress") || flag("aof_rewrite_scheduled"),
          count("aof_rewrites"),
          text("aof_last_bgrewrite_status").equals("err"),
          received,
          received.orElse(0) - offset);
    }

    private long count(String key) {
      return number(text(key)).orElse(0);
    }

    private Report report(long offset) {
      return new Report(
          text("replication_member"),
          ViewText.term(text("replication_promised")).orElse(Term.NONE),
          ViewText.view(text("replication_view")),
          ViewText.rank(text("replication_rank")).orElse(Rank.NONE),
          new Position(text("master_replid"), offset),
          flag("replication_witness"),
          flag("replication_leading"));
    }
  }
}
