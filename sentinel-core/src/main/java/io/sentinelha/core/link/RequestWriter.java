package io.sentinelha.core.link;

import io.sentinelha.core.engine.Candidate;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Event.PingReply;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.Hello;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.link.Commands.Answer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Translates the engine's requests into Redis commands, and their replies into engine events. */
final class RequestWriter {

  private static final String MIN_REPLICAS = "min-replicas-to-write";
  private static final String MAX_LAG = "min-replicas-max-lag";
  private static final String SYNC_REPLICAS = "sync-replicas";
  private static final String SYNC_READS = "sync-reads";
  private static final String OLD_MIN_REPLICAS = "min-slaves-to-write";
  private static final String OLD_MAX_LAG = "min-slaves-max-lag";

  private static final long MILLIS_PER_SECOND = 1_000;

  private final Consumer<Event> sink;
  private final Objections objections;

  /** The last role change sent in a transaction, until EXEC shows that it was not aborted. */
  private volatile Optional<Effect.Send> unsure = Optional.empty();

  RequestWriter(Consumer<Event> sink, Objections objections) {
    this.sink = sink;
    this.objections = objections;
  }

  void write(Commands to, Effect.Send order) {
    Request request = order.request();
    if (request instanceof Request.Ping) {
      to.text(answer -> sink.accept(ping(order, answer)), "PING");
    } else if (request instanceof Request.Info) {
      to.text(answer -> sink.accept(info(order, answer)), "INFO");
    } else if (request instanceof Request.Hello hello) {
      to.list(
          answer ->
              sink.accept(
                  new Event.HelloAnswered(
                      order.link(), order.attempt(), hello.primaryId(), answer.error().isEmpty())),
          "PUBLISH",
          Hello.CHANNEL,
          hello.payload());
    } else if (request instanceof Request.IsDown question) {
      isDown(to, order, question);
    } else if (request instanceof Request.ChangeRole change) {
      changeRole(to, order, change);
    } else if (request instanceof Request.KillScript) {
      to.list(
          answer -> sink.accept(new Event.KillScriptAnswered(order.link(), order.attempt())),
          "SCRIPT",
          "KILL");
    } else if (request instanceof Request.ReadGuard) {
      readGuard(to, order);
    } else if (request instanceof Request.SetGuard set) {
      setGuard(to, set.guard());
      to.list(
          answer ->
              sink.accept(new Event.GuardAnswered(order.link(), order.attempt(), answer.error())),
          "CONFIG",
          "REWRITE");
    } else if (request instanceof Request.PauseWrites pause) {
      pauseWrites(to, order, pause);
    } else if (request instanceof Request.PauseFailovers pause) {
      pauseFailovers(to, order, pause);
    } else if (request instanceof Request.FenceReplica fence) {
      protocol(
          to,
          order,
          fence.up() ? fence.epoch() : 0,
          fence.up() ? "FENCE" : "UNFENCE",
          fence.epoch());
    } else if (request instanceof Request.Demote d) {
      protocol(to, order, d.epoch(), "DEMOTE", d.epoch(), d.primary().host(), d.primary().port());
    } else if (request instanceof Request.FetchStream f) {
      protocol(
          to,
          order,
          f.epoch(),
          "FETCH",
          f.epoch(),
          f.from().host(),
          f.from().port(),
          f.offset(),
          f.history());
    } else if (request instanceof Request.Promise promise) {
      protocol(to, order, promise.term().epoch(), "PROMISE", promise.term());
    } else if (request instanceof Request.Lead lead) {
      protocol(to, order, lead.view().term().epoch(), "LEAD", lead.view(), lead.runId());
    } else if (request instanceof Request.RemoveMember remove) {
      to.list(
          answer ->
              sink.accept(new Event.MemberRemoved(order.link(), order.attempt(), answer.error())),
          "REPLICATION",
          "REMOVE",
          remove.id());
    } else if (request instanceof Request.TellRemovals tell) {
      tellRemovals(to, order, tell);
    } else if (request instanceof Request.AddMember add) {
      protocol(to, order, 0, "ADD", add.member());
    } else {
      throw new AssertionError("no command for " + request);
    }
  }

  /** A subcommand of REPLICATION. An empty argument is left out. */
  private void protocol(Commands to, Effect.Send order, long epoch, Object... words) {
    to.list(
        answer ->
            sink.accept(
                new Event.ProtocolAnswered(order.link(), order.attempt(), epoch, answer.error())),
        "REPLICATION",
        Arrays.stream(words).map(String::valueOf).filter(w -> !w.isEmpty()).toArray(String[]::new));
  }

  private Event ping(Effect.Send order, Answer<String> answer) {
    String text = answer.error().or(answer::value).orElse("");
    PingReply reply = classify(text);
    if (reply.isSignOfLife()) {
      objections.served();
    } else {
      objections.refused("PING", text);
    }
    return new Event.PingAnswered(order.link(), order.attempt(), reply);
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

  private static final Candidate NOBODY = new Candidate("*", 0);

  private static Event info(Effect.Send order, Answer<String> answer) {
    return new Event.InfoAnswered(
        order.link(), order.attempt(), answer.value().map(NodeInfo::parse));
  }

  private void isDown(Commands to, Effect.Send order, Request.IsDown question) {
    to.list(
        answer -> sink.accept(downState(order, question, answer)),
        sentinel(order),
        "is-master-down-by-addr",
        question.address().host(),
        Integer.toString(question.address().port()),
        Long.toString(question.epoch()),
        question
            .candidate()
            .map(id -> new Candidate(id, question.electorate(), question.ordered()))
            .orElse(NOBODY)
            .toString());
  }

  /** The link to a peer serves many masters, so the name comes with each request. */
  private static String sentinel(Effect.Send order) {
    return order.renamedCommands().getOrDefault("SENTINEL", "SENTINEL");
  }

  private static Event downState(
      Effect.Send order, Request.IsDown question, Answer<List<Object>> answer) {
    List<Object> parts = answer.value().orElse(List.of());
    boolean sound =
        parts.size() == 3
            && parts.get(0) instanceof Long
            && parts.get(1) instanceof String
            && parts.get(2) instanceof Long;
    if (!sound) {
      return new Event.IsDownFailed(order.link(), order.attempt(), question.primaryId());
    }
    return new Event.IsDownAnswered(
        order.link(),
        order.attempt(),
        question.primaryId(),
        ((Long) parts.get(0)) == 1,
        (String) parts.get(1),
        (Long) parts.get(2));
  }

  private void changeRole(Commands to, Effect.Send order, Request.ChangeRole change) {
    if (change.guard().isOn()) {
      setGuard(to, change.guard());
    }
    String host = change.primary().map(p -> p.host()).orElse("NO");
    String port = change.primary().map(p -> Integer.toString(p.port())).orElse("ONE");
    Consumer<Optional<String>> done =
        error -> sink.accept(new Event.RoleChangeAnswered(order.link(), order.attempt(), error));
    tellEpoch(to, change);
    if (change.plain()) {
      unsure = Optional.empty();
      abortFailover(to, change);
      to.text(
          answer -> {
            if (answer.error().isEmpty()) {
              settle(to);
            }
            done.accept(answer.error());
          },
          "SLAVEOF",
          host,
          port);
      return;
    }
    List<Answer<String>> queued = new ArrayList<>(1); // Filled before EXEC is answered.
    to.forget("MULTI");
    abortFailover(to, change); // In the transaction, so that no paused write runs before SLAVEOF.
    to.text(queued::add, "SLAVEOF", host, port);
    settle(to);
    unsure = Optional.of(order);
    to.transaction(
        answer -> {
          Optional<String> error = refusal(queued.get(0), answer, change.abortsFailover() ? 1 : 0);
          if (!error.orElse("").startsWith("EXECABORT")) {
            unsure = Optional.empty();
          }
          done.accept(error);
        },
        "EXEC");
  }

  private static void abortFailover(Commands to, Request.ChangeRole change) {
    if (change.abortsFailover()) {
      to.forget("FAILOVER", "ABORT");
    }
  }

  /** Sent outside the transaction, which it would abort on a server without REPLICATION. */
  private static void tellEpoch(Commands to, Request.ChangeRole change) {
    change.epoch().ifPresent(epoch -> to.forget("REPLICATION", "EPOCH", Long.toString(epoch)));
  }

  /** Persists a role change, and disconnects clients so that they look up the master again. */
  private static void settle(Commands to) {
    to.forget("CONFIG", "REWRITE");
    to.forget("CLIENT", "KILL", "TYPE", "normal");
    to.forget("CLIENT", "KILL", "TYPE", "pubsub");
  }

  /**
   * The error that prevented a role change, if any. Errors of the commands after SLAVEOF are
   * ignored: a server without a configuration file cannot rewrite it.
   *
   * @param index of SLAVEOF in the transaction
   */
  private static Optional<String> refusal(
      Answer<String> order, Answer<List<Object>> transaction, int index) {
    if (order.error().isPresent()) {
      return order.error();
    }
    boolean tookEffectAtOnce = order.value().equals(Optional.of("OK"));
    if (tookEffectAtOnce || transaction.error().isPresent()) {
      return tookEffectAtOnce ? Optional.empty() : transaction.error();
    }
    return transaction.value().stream()
        .flatMap(List::stream)
        .skip(index)
        .limit(1)
        .filter(Transaction.Refusal.class::isInstance)
        .map(first -> ((Transaction.Refusal) first).text())
        .findFirst();
  }

  private void pauseWrites(Commands to, Effect.Send order, Request.PauseWrites pause) {
    List<String> errors = new ArrayList<>(1);
    Consumer<Answer<List<Object>>> done =
        answer -> {
          Optional<String> error = answer.error().or(() -> errors.stream().findFirst());
          sink.accept(new Event.WritesPaused(order.link(), order.attempt(), error));
        };
    if (pause.millis() == 0) {
      unsure.ifPresent(sent -> repeatDemotion(to, sent));
      to.list(done, "CLIENT", "UNPAUSE");
    } else {
      if (pause.mustFollow()) {
        RightsCheck.demotion(to, errors::add);
      }
      to.list(done, "CLIENT", "PAUSE", Long.toString(pause.millis()), "WRITE");
      if (pause.cuts()) {
        to.forget("CLIENT", "KILL", "TYPE", "normal");
      }
    }
    unsure = Optional.empty();
  }

  /**
   * Repeats SLAVEOF before unpausing. One disabled command aborts the transaction, and the paused
   * writes would then be accepted and lost. A demoted node replies "OK Already connected".
   */
  private static void repeatDemotion(Commands to, Effect.Send sent) {
    if (sent.request() instanceof Request.ChangeRole change && change.primary().isPresent()) {
      tellEpoch(to, change);
      to.text(
          answer -> answer.value().filter("OK"::equals).ifPresent(ok -> settle(to)),
          "SLAVEOF",
          change.primary().get().host(),
          Integer.toString(change.primary().get().port()));
    }
  }

  private void pauseFailovers(Commands to, Effect.Send order, Request.PauseFailovers pause) {
    List<String> words = new ArrayList<>();
    words.add(pause.millis() == 0 ? "RESUME" : "PAUSE");
    words.add(pause.name());
    if (pause.millis() > 0) {
      words.add(Long.toString((pause.millis() + MILLIS_PER_SECOND - 1) / MILLIS_PER_SECOND));
      words.add("REASON");
      words.add(pause.reason());
    }
    words.add("STAMP");
    words.add(Long.toString(pause.stamp()));
    to.text(
        answer ->
            sink.accept(
                new Event.FailoversPaused(
                    order.link(),
                    order.attempt(),
                    pause.primaryId(),
                    pause.stamp(),
                    answer.error().isEmpty())),
        sentinel(order),
        words.toArray(String[]::new));
  }

  private void tellRemovals(Commands to, Effect.Send order, Request.TellRemovals tell) {
    List<String> words = new ArrayList<>(List.of("REMOVALS", tell.name()));
    tell.removals().forEach(removal -> words.addAll(removal.words()));
    to.text(
        answer ->
            sink.accept(
                new Event.RemovalsAnswered(
                    order.link(),
                    order.attempt(),
                    tell.primaryId(),
                    tell.revision(),
                    answer.error().isEmpty())),
        sentinel(order),
        words.toArray(String[]::new));
  }

  /** Servers before version 5 know only the old names; they refuse the new ones harmlessly. */
  private static void setGuard(Commands to, Guard guard) {
    String replicas = Integer.toString(guard.minReplicas());
    String lag = Integer.toString(guard.maxLagSeconds());
    to.list(
        answer -> {
          if (answer.error().isPresent()) {
            to.forget("CONFIG", "SET", OLD_MAX_LAG, lag);
            to.forget("CONFIG", "SET", OLD_MIN_REPLICAS, replicas);
          }
        },
        "CONFIG",
        "SET",
        MAX_LAG,
        lag);
    to.forget("CONFIG", "SET", MIN_REPLICAS, replicas);
    if (guard.isSynchronous()) {
      to.forget("CONFIG", "SET", SYNC_REPLICAS, Integer.toString(guard.syncReplicas()));
    }
    if (guard.syncReads()) {
      to.forget("CONFIG", "SET", SYNC_READS, "yes");
    }
  }

  /** Sends two CONFIG GETs, because servers before version 7 take only one pattern. */
  private void readGuard(Commands to, Effect.Send order) {
    List<String> words = new ArrayList<>(); // Filled before the second reply is handled.
    to.list(answer -> add(words, answer), "CONFIG", "GET", "sync-re*");
    to.list(
        answer -> {
          add(words, answer);
          sink.accept(guard(order, words));
        },
        "CONFIG",
        "GET",
        "min-*");
  }

  private static void add(List<String> words, Answer<List<Object>> answer) {
    answer.value().orElse(List.of()).forEach(part -> words.add(String.valueOf(part)));
  }

  private static Event guard(Effect.Send order, List<String> words) {
    Optional<Integer> replicas = setting(words, MIN_REPLICAS, OLD_MIN_REPLICAS);
    Optional<Integer> lag = setting(words, MAX_LAG, OLD_MAX_LAG);
    int synced = setting(words, SYNC_REPLICAS, SYNC_REPLICAS).orElse(Guard.UNKNOWN);
    // A server without the directive has nothing to correct.
    int at = words.indexOf(SYNC_READS);
    boolean reads = at < 0 || words.subList(at + 1, words.size()).indexOf("no") != 0;
    Optional<Guard> guard =
        replicas.flatMap(
            n ->
                lag.map(
                    seconds ->
                        effective(n, seconds).withSyncReplicas(synced).withSyncReads(reads)));
    return new Event.GuardRead(order.link(), order.attempt(), guard);
  }

  /** A server ignores min-replicas-to-write if the maximum lag is 0. */
  private static Guard effective(int replicas, int lagSeconds) {
    return lagSeconds > 0 && replicas > 0 ? new Guard(replicas, lagSeconds) : Guard.OFF;
  }

  private static Optional<Integer> setting(List<String> words, String name, String oldName) {
    for (int i = 0; i + 1 < words.size(); i += 2) {
      if (words.get(i).equals(name) || words.get(i).equals(oldName)) {
        try {
          return Optional.of(Integer.parseInt(words.get(i + 1)));
        } catch (NumberFormatException e) {
          return Optional.empty();
        }
      }
    }
    return Optional.empty();
  }
}
