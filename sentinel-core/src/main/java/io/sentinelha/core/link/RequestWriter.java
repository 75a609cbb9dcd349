package io.sentinelha.core.link;

import io.sentinelha.core.engine.CandidateId;
import io.sentinelha.core.engine.CopyReport;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Event.PingReply;
import io.sentinelha.core.engine.GroupSummary;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.HelloMessage;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.MemoryUse;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.RoleAnswer;
import io.sentinelha.core.engine.model.NodeSnapshot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Translates the engine's requests for one connection into Redis commands, and their replies into
 * engine events.
 */
final class RequestWriter {

  private static final String MIN_REPLICAS = "min-replicas-to-write";
  private static final String MAX_LAG = "min-replicas-max-lag";
  private static final String SYNC_REPLICAS = "sync-replicas";
  private static final String SYNC_READS = "sync-reads";
  private static final String OLD_MIN_REPLICAS = "min-slaves-to-write";
  private static final String OLD_MAX_LAG = "min-slaves-max-lag";
  private static final String EVICTION_POLICY = "maxmemory-policy";

  private static final String WOULD_EVICT =
      "; without CONFIG SET, a promotion would evict keys. Raise the node's maxmemory";

  private static final long MILLIS_PER_SECOND = 1_000;

  private static final CandidateId NO_CANDIDATE = new CandidateId("*", 0);

  private final LinkId link;
  private final long attempt;
  private final CommandSender to;
  private final Consumer<Event> sink;
  private final NodeErrorLog errorLog;
  private final ReplicationPings pings;
  private final ConfigRequests config;
  private final FileRequests file;

  /** The last role change sent in a transaction, until EXEC shows that it was not aborted. */
  private volatile Optional<LinkRequest.ChangeRole> unconfirmedRoleChange = Optional.empty();

  /** The requests that wait behind a promotion, until the node has stopped its eviction. */
  private final Queue<Effect.Send> waiting = new ArrayDeque<>();

  private boolean isStoppingEviction;

  /** Whether the node was paused for a switchover, and may be demoted. */
  private volatile boolean awaitsDemotion;

  RequestWriter(Effect.Open open, CommandSender to, Consumer<Event> sink, NodeErrorLog errorLog) {
    this.link = open.link();
    this.attempt = open.attempt();
    this.to = to;
    this.sink = sink;
    this.errorLog = errorLog;
    this.pings = new ReplicationPings(open.address(), to);
    this.config = new ConfigRequests(open, to, new RewriteCheck(to, this::runInTurn), sink);
    this.file = new FileRequests(open, to, sink);
  }

  private synchronized void runInTurn(Runnable task) {
    task.run();
  }

  synchronized void write(Effect.Send effect) {
    if (isStoppingEviction) {
      waiting.add(effect);
      return;
    }
    switch (effect.request()) {
      case LinkRequest.Ping _ -> to.text(answer -> sink.accept(ping(answer)), "PING");
      case LinkRequest.Info _ -> to.text(answer -> sink.accept(info(answer)), "INFO");
      case LinkRequest.FullInfo _ -> to.text(answer -> sink.accept(info(answer)), "INFO", "all");
      case LinkRequest.Hello hello -> {
        send(
            List.of("PUBLISH", HelloMessage.CHANNEL, hello.payload()),
            error -> new Event.HelloAnswered(link, attempt, hello.masterId(), error.isEmpty()));
        pings.repair();
      }
      case LinkRequest.IsDown question -> isDown(sentinel(effect), question);
      case LinkRequest.ChangeRole change when change.stopsEviction() -> {
        isStoppingEviction = true;
        to.text(
            answer -> evictionStopped(change, answer),
            "CONFIG",
            "SET",
            EVICTION_POLICY,
            MemoryUse.NO_EVICTION);
      }
      case LinkRequest.ChangeRole change -> changeRole(change);
      case LinkRequest.SetEvictionPolicy set -> {
        to.sendIgnoringReply("CONFIG", "SET", EVICTION_POLICY, set.policy());
        send(List.of("CONFIG", "REWRITE"), error -> new Event.EvictionPolicySet(link, attempt));
      }
      case LinkRequest.KillScript _ ->
          send(List.of("SCRIPT", "KILL"), error -> new Event.KillScriptAnswered(link, attempt));
      case LinkRequest.ReadGuard _ -> {
        pings.guardRead();
        readGuard();
      }
      case LinkRequest.ReadFileSettings _ -> file.readSettings();
      case LinkRequest.RewriteFile rewrite -> file.rewrite(rewrite);
      case LinkRequest.SetGuard set -> {
        setGuard(set.guard());
        send(List.of("CONFIG", "REWRITE"), error -> new Event.GuardAnswered(link, attempt, error));
      }
      case LinkRequest.ReadConfig read -> config.read(read);
      case LinkRequest.SetConfig set -> config.set(set);
      case LinkRequest.SaveConfig save -> config.save(save);
      case LinkRequest.DisconnectReplicas _ ->
          send(
              List.of("CLIENT", "KILL", "TYPE", "slave"),
              _ -> new Event.ReplicasDisconnected(link, attempt));
      case LinkRequest.PauseWrites pause -> pauseWrites(pause);
      case LinkRequest.PauseFailovers pause -> pauseFailovers(sentinel(effect), pause);
      case LinkRequest.FenceReplica f ->
          protocol(f.fenced() ? f.epoch() : 0, f.fenced() ? "FENCE" : "UNFENCE", f.epoch());
      case LinkRequest.Demote d ->
          protocol(d.epoch(), "DEMOTE", d.epoch(), d.master().host(), d.master().port());
      case LinkRequest.FetchStream f ->
          protocol(
              f.epoch(),
              "FETCH",
              f.epoch(),
              f.from().host(),
              f.from().port(),
              f.offset(),
              f.history());
      case LinkRequest.Promise promise ->
          protocol(promise.term().epoch(), "PROMISE", promise.term());
      case LinkRequest.Lead lead ->
          protocol(lead.view().term().epoch(), "LEAD", lead.view(), lead.runId());
      case LinkRequest.RemoveMember remove ->
          send(
              List.of("REPLICATION", "REMOVE", remove.id()),
              error -> new Event.MemberRemoved(link, attempt, error));
      case LinkRequest.SendRemovals tell -> sendRemovals(sentinel(effect), tell);
      case LinkRequest.TellRole tell -> tellRole(sentinel(effect), tell);
      case LinkRequest.SendSummary send -> sendSummary(sentinel(effect), send);
      case LinkRequest.ReadCopies read -> readCopies(sentinel(effect), read);
      case LinkRequest.AddMember add -> protocol(0, "ADD", add.member());
      case LinkRequest.CloseBarriers _ ->
          BarrierCloser.close(
              to, error -> sink.accept(new Event.BarriersClosed(link, attempt, error)));
    }
  }

  /** Sends a command of whose reply only the error, if any, matters. */
  private void send(List<String> argv, Function<Optional<String>, Event> event) {
    String[] arguments = argv.subList(1, argv.size()).toArray(String[]::new);
    to.list(answer -> sink.accept(event.apply(answer.error())), argv.get(0), arguments);
  }

  /** A subcommand of REPLICATION. An empty argument is left out. */
  private void protocol(long epoch, Object... args) {
    List<String> argv = new ArrayList<>(List.of("REPLICATION"));
    Arrays.stream(args).map(String::valueOf).filter(w -> !w.isEmpty()).forEach(argv::add);
    send(argv, error -> new Event.ProtocolAnswered(link, attempt, epoch, error));
  }

  private Event ping(Answer<String> answer) {
    String text = answer.error().or(answer::value).orElse("");
    PingReply reply = classify(text);
    if (reply.isSignOfLife()) {
      errorLog.served();
    } else {
      errorLog.refused("PING", text);
    }
    return new Event.PingAnswered(link, attempt, reply);
  }

  private static PingReply classify(String text) {
    if (text.startsWith("PONG")) {
      return PingReply.PONG;
    }
    if (text.startsWith("LOADING")) {
      return PingReply.LOADING;
    }
    if (text.startsWith("MASTERDOWN")) {
      return PingReply.MASTERDOWN;
    }
    if (text.startsWith("NOAUTH")) {
      return PingReply.LOCKED_OUT;
    }
    return text.startsWith("BUSY") ? PingReply.BUSY : PingReply.OTHER;
  }

  private Event info(Answer<String> answer) {
    return new Event.InfoAnswered(link, attempt, answer.value().map(NodeInfo::parse));
  }

  private void isDown(String sentinel, LinkRequest.IsDown question) {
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

  /** The link to a peer serves many masters, so the name comes with each request. */
  private static String sentinel(Effect.Send effect) {
    return effect.renamedCommands().getOrDefault("SENTINEL", "SENTINEL");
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

  /**
   * A master evicts before it runs its next command, so the promotion waits for this reply. A
   * transaction would not do: a server that denies MULTI runs the promotion regardless.
   */
  private synchronized void evictionStopped(LinkRequest.ChangeRole change, Answer<String> answer) {
    isStoppingEviction = false;
    if (answer.error().isEmpty()) {
      changeRole(change);
    } else {
      Optional<String> refusal = answer.error().map(error -> error + WOULD_EVICT);
      sink.accept(new Event.RoleChangeAnswered(link, attempt, refusal));
    }
    while (!isStoppingEviction && !waiting.isEmpty()) {
      write(waiting.remove());
    }
  }

  private void changeRole(LinkRequest.ChangeRole change) {
    pings.resume();
    if (change.guard().isOn()) {
      setGuard(change.guard());
    }
    String host = change.master().map(p -> p.host()).orElse("NO");
    String port = change.master().map(p -> Integer.toString(p.port())).orElse("ONE");
    Consumer<Optional<String>> done =
        error -> sink.accept(new Event.RoleChangeAnswered(link, attempt, error));
    sendEpoch(change);
    if (change.withoutTransaction()) {
      unconfirmedRoleChange = Optional.empty();
      abortFailover(change);
      to.text(
          answer -> {
            if (answer.error().isEmpty()) {
              persistAndDisconnect(change);
            }
            done.accept(answer.error());
          },
          "SLAVEOF",
          host,
          port);
      return;
    }
    List<Answer<String>> queued = new ArrayList<>(1); // Filled before EXEC is answered.
    to.sendIgnoringReply("MULTI");
    abortFailover(change); // In the transaction, so that no paused write runs before SLAVEOF.
    to.text(queued::add, "SLAVEOF", host, port);
    persistAndDisconnect(change);
    if (awaitsDemotion && isPlainDemotion(change)) {
      to.sendIgnoringReply("CLIENT", "UNPAUSE"); // Or it would block the first that reconnect.
    }
    unconfirmedRoleChange = Optional.of(change);
    to.transaction(
        answer -> {
          Optional<String> error = refusal(queued.get(0), answer, change.abortsFailover() ? 1 : 0);
          if (!error.orElse("").startsWith("EXECABORT")) {
            unconfirmedRoleChange = Optional.empty();
          }
          done.accept(error);
        },
        "EXEC");
  }

  /** A fence may be undone, and a command with an epoch refused, so both leave the pause. */
  private static boolean isPlainDemotion(LinkRequest.ChangeRole change) {
    return change.epoch().isEmpty()
        && change.master().filter(master -> !master.equals(NodeSnapshot.NO_MASTER)).isPresent();
  }

  private void abortFailover(LinkRequest.ChangeRole change) {
    if (change.abortsFailover()) {
      to.sendIgnoringReply("FAILOVER", "ABORT");
    }
  }

  /** Sent outside the transaction, which it would abort on a server without REPLICATION. */
  private void sendEpoch(LinkRequest.ChangeRole change) {
    change
        .epoch()
        .ifPresent(epoch -> to.sendIgnoringReply("REPLICATION", "EPOCH", Long.toString(epoch)));
  }

  /** Persists a role change, and disconnects clients so that they look up the master again. */
  private void persistAndDisconnect(LinkRequest.ChangeRole change) {
    to.sendIgnoringReply("CONFIG", "REWRITE");
    to.sendIgnoringReply("CLIENT", "KILL", "TYPE", "normal");
    if (!change.keepsSubscribers()) {
      to.sendIgnoringReply("CLIENT", "KILL", "TYPE", "pubsub");
    }
    // Since Redis 7.0, a server keeps its replicas, and would still send a pending full sync.
    if (change.master().equals(Optional.of(NodeSnapshot.NO_MASTER))) {
      to.sendIgnoringReply("CLIENT", "KILL", "TYPE", "slave");
    }
  }

  /**
   * The error that prevented a role change, if any. Errors of the commands after SLAVEOF are
   * ignored: a server without a configuration file cannot rewrite it.
   *
   * @param index of SLAVEOF in the transaction
   */
  private static Optional<String> refusal(
      Answer<String> effect, Answer<List<Object>> transaction, int index) {
    if (effect.error().isPresent()) {
      return effect.error();
    }
    boolean tookEffectAtOnce = effect.value().equals(Optional.of("OK"));
    if (tookEffectAtOnce || transaction.error().isPresent()) {
      return tookEffectAtOnce ? Optional.empty() : transaction.error();
    }
    return transaction.value().stream()
        .flatMap(List::stream)
        .skip(index)
        .limit(1)
        .filter(ExecOutput.Refusal.class::isInstance)
        .map(first -> ((ExecOutput.Refusal) first).text())
        .findFirst();
  }

  private void pauseWrites(LinkRequest.PauseWrites pause) {
    List<String> errors = new ArrayList<>(1);
    Consumer<Answer<List<Object>>> done =
        answer -> {
          Optional<String> error = answer.error().or(() -> errors.stream().findFirst());
          sink.accept(new Event.WritesPaused(link, attempt, error));
        };
    if (pause.millis() == 0) {
      awaitsDemotion = false;
      pings.resume();
      unconfirmedRoleChange.ifPresent(this::repeatDemotion);
      to.list(done, "CLIENT", "UNPAUSE");
    } else {
      if (pause.requiresReplicaOf()) {
        awaitsDemotion = true;
        PermissionProbe.demotion(to, errors::add);
      }
      pings.suspend(pause.millis());
      to.list(done, "CLIENT", "PAUSE", Long.toString(pause.millis()), "WRITE");
      if (pause.disconnectsClients()) {
        to.sendIgnoringReply("CLIENT", "KILL", "TYPE", "normal");
      }
    }
    unconfirmedRoleChange = Optional.empty();
  }

  /**
   * Repeats SLAVEOF before unpausing. One disabled command aborts the transaction, and the paused
   * writes would then be accepted and lost. A demoted node replies "OK Already connected".
   */
  private void repeatDemotion(LinkRequest.ChangeRole change) {
    if (change.master().isPresent()) {
      sendEpoch(change);
      to.text(
          answer ->
              answer.value().filter("OK"::equals).ifPresent(ok -> persistAndDisconnect(change)),
          "SLAVEOF",
          change.master().get().host(),
          Integer.toString(change.master().get().port()));
    }
  }

  private void pauseFailovers(String sentinel, LinkRequest.PauseFailovers pause) {
    String verb = pause.millis() == 0 ? "RESUME" : "PAUSE";
    List<String> argv = new ArrayList<>(List.of(sentinel, verb, pause.name()));
    if (pause.millis() > 0) {
      long seconds = (pause.millis() + MILLIS_PER_SECOND - 1) / MILLIS_PER_SECOND;
      argv.addAll(List.of(Long.toString(seconds), "REASON", pause.reason()));
    }
    argv.addAll(List.of("STAMP", Long.toString(pause.stamp())));
    send(
        argv,
        e ->
            new Event.FailoversPaused(link, attempt, pause.masterId(), pause.stamp(), e.isEmpty()));
  }

  private void sendRemovals(String sentinel, LinkRequest.SendRemovals tell) {
    List<String> argv = new ArrayList<>(List.of(sentinel, "REMOVALS", tell.name()));
    tell.removals().forEach(removal -> argv.addAll(removal.tokens()));
    send(
        argv,
        e ->
            new Event.RemovalsAnswered(
                link, attempt, tell.masterId(), tell.revision(), e.isEmpty()));
  }

  private void sendSummary(String sentinel, LinkRequest.SendSummary send) {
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

  private void readCopies(String sentinel, LinkRequest.ReadCopies read) {
    to.text(
        answer ->
            sink.accept(
                new Event.CopiesAnswered(
                    link, attempt, read.masterId(), answer.value().flatMap(CopyReport::parse))),
        sentinel,
        "COPIES",
        read.name());
  }

  private void tellRole(String sentinel, LinkRequest.TellRole tell) {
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

  /** Servers before version 5 know only the old names; they refuse the new ones harmlessly. */
  private void setGuard(Guard guard) {
    String replicas = Integer.toString(guard.minReplicas());
    String lag = Integer.toString(guard.maxLagSeconds());
    to.list(
        answer -> {
          if (answer.error().isPresent()) {
            to.sendIgnoringReply("CONFIG", "SET", OLD_MAX_LAG, lag);
            to.sendIgnoringReply("CONFIG", "SET", OLD_MIN_REPLICAS, replicas);
          }
        },
        "CONFIG",
        "SET",
        MAX_LAG,
        lag);
    to.sendIgnoringReply("CONFIG", "SET", MIN_REPLICAS, replicas);
    if (guard.isSynchronous()) {
      to.sendIgnoringReply("CONFIG", "SET", SYNC_REPLICAS, Integer.toString(guard.syncReplicas()));
    }
    if (guard.syncReads()) {
      to.sendIgnoringReply("CONFIG", "SET", SYNC_READS, "yes");
    }
  }

  /** Sends two CONFIG GETs, because servers before version 7 take only one pattern. */
  private void readGuard() {
    Map<String, String> values = new HashMap<>(); // Filled before the second reply is handled.
    to.list(answer -> add(values, answer), "CONFIG", "GET", "sync-re*");
    to.list(
        answer -> {
          add(values, answer);
          sink.accept(guard(values));
        },
        "CONFIG",
        "GET",
        "min-*");
  }

  private static void add(Map<String, String> values, Answer<List<Object>> answer) {
    List<Object> pairs = answer.value().orElse(List.of());
    for (int i = 0; i + 1 < pairs.size(); i += 2) {
      values.put(String.valueOf(pairs.get(i)), String.valueOf(pairs.get(i + 1)));
    }
  }

  private Event guard(Map<String, String> values) {
    Optional<Integer> replicas = setting(values, MIN_REPLICAS, OLD_MIN_REPLICAS);
    Optional<Integer> lag = setting(values, MAX_LAG, OLD_MAX_LAG);
    int synced = setting(values, SYNC_REPLICAS, SYNC_REPLICAS).orElse(Guard.UNKNOWN);
    // A server without the directive has nothing to correct.
    boolean reads = !"no".equals(values.get(SYNC_READS));
    Optional<Guard> guard =
        replicas.flatMap(n ->
            lag.map(
                seconds -> effective(n, seconds).withSyncReplicas(synced).withSyncReads(reads)));
    return new Event.GuardRead(link, attempt, guard);
  }

  /** A server ignores min-replicas-to-write if the maximum lag is 0. */
  private static Guard effective(int replicas, int lagSeconds) {
    return lagSeconds > 0 && replicas > 0 ? new Guard(replicas, lagSeconds) : Guard.OFF;
  }

  private static Optional<Integer> setting(Map<String, String> values, String name, String old) {
    try {
      return Optional.ofNullable(values.getOrDefault(name, values.get(old))).map(Integer::valueOf);
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }
}
