package io.sentinelha.proxy.link;

import static io.sentinelha.resp.client.RespClient.elements;
import static io.sentinelha.resp.client.RespClient.text;

import io.sentinelha.proxy.net.Transport;
import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.quorum.standby.SourceFacts;
import io.sentinelha.quorum.standby.SourceServer;
import io.sentinelha.quorum.standby.WriteStop;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.resp.lines.ConfigTokens;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Surveys the source of a standby, on the control thread: first its Sentinels, then the master that
 * they name, and then the replicas. It only reads, and registers nowhere.
 */
final class SourceWatcher {

  /** The nodes that one Sentinel names. */
  private record Named(
      long epoch, HostPort master, List<HostPort> replicas, Map<String, String> fields) {}

  private record Master(SourceInfo info, boolean isStopped) {}

  final TraitsProbe traits;
  private final Transport transport;
  private final SourceSection section;
  private final Map<HostPort, SourceConnection> sentinels = new LinkedHashMap<>();
  private final Map<HostPort, SourceConnection> servers = new HashMap<>();
  private final Map<HostPort, SourceSettings> settings = new HashMap<>();
  private final ReplicaDoubts doubts = new ReplicaDoubts();
  private List<Map<String, String>> published = List.of();
  private Optional<HostPort> master;
  private List<HostPort> replicas = List.of();
  private boolean hasSentinel;
  private long roleEpoch = -1;

  SourceWatcher(Transport transport, SourceSection section) {
    this.transport = transport;
    this.section = section;
    this.traits = new TraitsProbe(section, this::server);
    this.master = section.server();
    for (HostPort at : section.supervisors()) {
      sentinels.put(at, new SourceConnection(transport, section, at, section::supervisorLogin));
    }
  }

  void tick() {
    Stream.concat(sentinels.values().stream(), servers.values().stream())
        .toList()
        .forEach(SourceConnection::tick);
  }

  /** Why a new connection to a server or Sentinel fails although it runs; empty if none does. */
  String loginFailure() {
    return loginFailure(servers, "source-user, source-pass")
        .or(() -> loginFailure(sentinels, "source-sentinel-user, source-sentinel-pass"))
        .orElse("");
  }

  private static Optional<String> loginFailure(
      Map<HostPort, SourceConnection> peers, String directives) {
    return peers.values().stream()
        .flatMap(peer -> peer.loginFailure().stream())
        .findFirst()
        .map(why -> why + ". Check " + directives + " and any certificates of the link");
  }

  /** Whether every server that answers does so only on a connection that is open already. */
  boolean isLockedOut() {
    return servers.values().stream().noneMatch(s -> s.isLoggedIn() && s.loginFailure().isEmpty());
  }

  /** What is known before the first survey. */
  SourceSurvey unknown() {
    return new SourceSurvey(
        master, List.of(), facts("it has not answered yet"), 0, List.of(), Map.of(), List.of());
  }

  /**
   * One survey runs at a time.
   *
   * @param inUse the servers from which the link replicates
   */
  CompletableFuture<SourceSurvey> survey(long inEpoch, Set<String> inUse) {
    roleEpoch = inEpoch;
    long began = transport.nowMillis();
    return all(sentinels.values().stream().map(this::askSentinel).toList())
        .thenCompose(this::askMaster)
        .thenCompose(found ->
            all(replicasOf(found, inUse).stream().map(this::info).toList())
                .thenApply(infos -> summarize(found, infos, began)))
        .thenCompose(traits::complete);
  }

  /** Late in a failover, MASTER shows the new epoch with the old address. */
  private CompletableFuture<Optional<Named>> askSentinel(SourceConnection sentinel) {
    String name = ConfigTokens.toBytes(section.masterName());
    return all(List.of(
            sentinel.ask("SENTINEL", "MASTER", name),
            sentinel.ask("SENTINEL", "GET-MASTER-ADDR-BY-NAME", name),
            sentinel.ask("SENTINEL", "REPLICAS", name)))
        .thenApply(replies -> replies.size() == 3 ? named(replies) : Optional.empty());
  }

  private static Optional<Named> named(List<RespValue> replies) {
    Map<String, String> fields = RespClient.toMap(replies.get(0));
    String epoch = fields.getOrDefault("config-epoch", "");
    List<RespValue> pair = elements(replies.get(1));
    if (!epoch.matches("\\d{1,18}") || pair.size() != 2) {
      return Optional.empty();
    }
    List<HostPort> replicas =
        elements(replies.get(2)).stream()
            .map(RespClient::toMap)
            .flatMap(r -> address(r.getOrDefault("ip", ""), r.getOrDefault("port", "")).stream())
            .toList();
    return address(text(pair.get(0)), text(pair.get(1)))
        .map(master -> new Named(Long.parseLong(epoch), master, replicas, fields));
  }

  private static Optional<HostPort> address(String host, String port) {
    try {
      return Optional.of(new HostPort(host, Integer.parseInt(port)));
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // Such as the dead entry of a replica that announced port 0.
    }
  }

  private CompletableFuture<Optional<Master>> askMaster(List<Named> answers) {
    hasSentinel = !answers.isEmpty();
    published =
        answers.stream()
            .sorted(Comparator.comparingLong(Named::epoch).reversed())
            .map(Named::fields)
            .toList();
    answers.stream()
        .max(Comparator.comparingLong(Named::epoch))
        .ifPresent(named -> {
          master = Optional.of(named.master);
          replicas = named.replicas;
        });
    if (master.isEmpty()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    HostPort address = master.get();
    return info(address)
        .thenCompose(info ->
            info.filter(SourceInfo::hasGuard).isPresent()
                ? isStopped(address).thenApply(is -> is.map(it -> new Master(info.get(), it)))
                : CompletableFuture.completedFuture(info.map(i -> new Master(i, false))));
  }

  /** Empty without an answer: a stopped source must not pass for one that takes writes. */
  private CompletableFuture<Optional<Boolean>> isStopped(HostPort address) {
    String setting = "min-replicas-to-write";
    return server(address)
        .ask("CONFIG", "GET", setting)
        .thenApply(reply ->
            reply
                .map(pairs -> RespClient.toMap(pairs).getOrDefault(setting, ""))
                .map(value ->
                    value.matches("\\d{1,10}") && WriteStop.isMark(Long.parseLong(value))));
  }

  /**
   * Without a Sentinel, the master lists the replicas. Without either, a replica is known only
   * while its connection lasts, because its address may then pass to another program.
   */
  private List<HostPort> replicasOf(Optional<Master> found, Set<String> inUse) {
    if (!hasSentinel) {
      List<HostPort> listed =
          found
              .filter(listing -> sentinels.isEmpty() || listing.info.isMaster())
              .map(listing -> listing.info.replicas())
              .orElseGet(() -> replicas.stream().filter(at -> server(at).isLoggedIn()).toList());
      // The master may list it under another address, and its shutdown waits for the link.
      Stream<HostPort> used = replicas.stream().filter(at -> inUse.contains(at.toString()));
      replicas = Stream.concat(listed.stream(), used).distinct().toList();
    }
    for (HostPort address : List.copyOf(servers.keySet())) {
      if (!replicas.contains(address) && !master.equals(Optional.of(address))) {
        Optional.ofNullable(servers.remove(address)).ifPresent(SourceConnection::close);
        settings.remove(address);
      }
    }
    return replicas.stream().filter(at -> !master.equals(Optional.of(at))).toList();
  }

  private CompletableFuture<Optional<SourceInfo>> info(HostPort address) {
    SourceConnection server = server(address);
    SourceSettings known = settings.computeIfAbsent(address, at -> new SourceSettings());
    return server
        .ask("INFO")
        .thenCompose(reply ->
            reply.isEmpty()
                ? CompletableFuture.completedFuture(Optional.empty())
                : known
                    .addTo(SourceInfo.of(address, reply.get()), server, transport.nowMillis())
                    .thenApply(Optional::of));
  }

  private SourceConnection server(HostPort address) {
    return servers.computeIfAbsent(
        address, at -> new SourceConnection(transport, section, at, section::serverLogin));
  }

  private SourceSurvey summarize(Optional<Master> found, List<SourceInfo> others, long began) {
    List<SourceInfo> infos =
        Stream.concat(
                found.map(Master::info).filter(SourceInfo::isMaster).stream(),
                others.stream().filter(info -> !info.isMaster()))
            .filter(SourceInfo::isReady)
            .toList();
    boolean isStopped = found.filter(Master::isStopped).isPresent();
    List<SourceServer> all =
        infos.stream().map(info -> info.asServer(isStopped && info.isMaster())).toList();
    SourceFacts facts = found.map(m -> facts(m, all)).orElseGet(() -> facts(whyUnknown()));
    return new SourceSurvey(master, all, facts, began, infos, doubts.of(infos), published);
  }

  private String whyUnknown() {
    return master.isPresent()
        ? "its master " + server(master.get()).problem()
        : "no Sentinel names the master; " + sentinels.values().iterator().next().problem();
  }

  private SourceFacts facts(String problem) {
    return new SourceFacts(
        section.sentinels.value(),
        section.masterName(),
        master.map(HostPort::toString).orElse(""),
        problem,
        "",
        "",
        -1,
        -1,
        "",
        false,
        false,
        roleEpoch);
  }

  private SourceFacts facts(Master found, List<SourceServer> all) {
    SourceInfo info = found.info;
    return new SourceFacts(
        section.sentinels.value(),
        section.masterName(),
        info.address().toString(),
        problemOf(info, all),
        info.field("run_id"),
        info.product(),
        info.dataBytes(),
        info.keys(),
        info.modules(),
        found.isStopped,
        !info.isMaster(),
        roleEpoch);
  }

  private static String problemOf(SourceInfo master, List<SourceServer> all) {
    String subject = master.address() + " ";
    if (master.field("redis_mode").equals("sentinel")
        || master.field("server_mode").equals("sentinel")) {
      return subject + "is a Sentinel: use source-sentinels and source-master for it";
    }
    if (master.field("cluster_enabled").equals("1")) {
      return subject + "runs in cluster mode, which a standby cannot follow";
    }
    if (!master.isMaster()) {
      return subject
          + "is a replica, or the head of a standby. If it follows this group, this group is the primary: check which site you are at";
    }
    if (!master.isReady()) {
      return subject + "is loading its data, or reports no replication ID";
    }
    return all.stream().anyMatch(SourceServer::isUsable)
        ? ""
        : subject
            + "has min-replicas-to-write, which the link would satisfy, and no replica that the"
            + " link can use instead";
  }

  /** The answers that have arrived, in order. */
  private static <T> CompletableFuture<List<T>> all(List<CompletableFuture<Optional<T>>> asked) {
    return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> asked.stream().flatMap(answer -> answer.join().stream()).toList());
  }

  void close() {
    sentinels.values().forEach(SourceConnection::close);
    servers.values().forEach(SourceConnection::close);
  }
}
