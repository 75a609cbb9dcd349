package io.sentinelha.core.link;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Event.PingReply;
import io.sentinelha.core.engine.HelloMessage;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.MemoryUse;
import io.sentinelha.core.engine.NodeInfo;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Translates the engine's requests for one connection into Redis commands, and their replies into
 * engine events.
 */
final class RequestWriter {

  private static final String EVICTION_POLICY = "maxmemory-policy";

  private static final String WOULD_EVICT =
      "; without CONFIG SET, a promotion would evict keys. Raise the node's maxmemory";

  private final LinkId link;
  private final long attempt;
  private final CommandSender to;
  private final Consumer<Event> sink;
  private final NodeErrorLog errorLog;
  private final ReplicationPings pings;
  private final ConfigRequests config;
  private final FileRequests file;
  private final GuardRequests guard;
  private final RoleRequests roles;
  private final PeerRequests peer;

  /** The requests that wait behind a promotion, until the node has stopped its eviction. */
  private final Queue<Effect.Send> waiting = new ArrayDeque<>();

  private boolean isStoppingEviction;

  RequestWriter(Effect.Open open, CommandSender to, Consumer<Event> sink, NodeErrorLog errorLog) {
    this.link = open.link();
    this.attempt = open.attempt();
    this.to = to;
    this.sink = sink;
    this.errorLog = errorLog;
    this.pings = new ReplicationPings(open.address(), to);
    this.config = new ConfigRequests(open, to, new RewriteCheck(to, this::runInTurn), sink);
    this.file = new FileRequests(open, to, sink);
    this.guard = new GuardRequests(link, attempt, to, sink);
    this.roles = new RoleRequests(open, to, sink, pings);
    this.peer = new PeerRequests(link, attempt, to, sink);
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
      case LinkRequest.IsDown question -> peer.isDown(sentinel(effect), question);
      case LinkRequest.ChangeRole change when change.stopsEviction() -> {
        isStoppingEviction = true;
        to.text(
            answer -> evictionStopped(change, answer),
            "CONFIG",
            "SET",
            EVICTION_POLICY,
            MemoryUse.NO_EVICTION);
      }
      case LinkRequest.ChangeRole change -> roles.changeRole(change);
      case LinkRequest.SetEvictionPolicy set -> {
        to.sendIgnoringReply("CONFIG", "SET", EVICTION_POLICY, set.policy());
        send(List.of("CONFIG", "REWRITE"), error -> new Event.EvictionPolicySet(link, attempt));
      }
      case LinkRequest.KillScript _ ->
          send(List.of("SCRIPT", "KILL"), error -> new Event.KillScriptAnswered(link, attempt));
      case LinkRequest.ReadGuard _ -> {
        pings.guardRead();
        guard.read();
      }
      case LinkRequest.ReadFileSettings _ -> file.readSettings();
      case LinkRequest.RewriteFile rewrite -> file.rewrite(rewrite);
      case LinkRequest.SetGuard set -> {
        guard.set(set.guard());
        send(List.of("CONFIG", "REWRITE"), error -> new Event.GuardAnswered(link, attempt, error));
      }
      case LinkRequest.ReadConfig read -> config.read(read);
      case LinkRequest.SetConfig set -> config.set(set);
      case LinkRequest.SaveConfig save -> config.save(save);
      case LinkRequest.DisconnectReplicas _ ->
          send(
              List.of("CLIENT", "KILL", "TYPE", "slave"),
              _ -> new Event.ReplicasDisconnected(link, attempt));
      case LinkRequest.PauseWrites pause -> roles.pauseWrites(pause);
      case LinkRequest.PauseFailovers pause -> peer.pauseFailovers(sentinel(effect), pause);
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
      case LinkRequest.SendRemovals tell -> peer.sendRemovals(sentinel(effect), tell);
      case LinkRequest.TellRole tell -> peer.tellRole(sentinel(effect), tell);
      case LinkRequest.SendSummary send -> peer.sendSummary(sentinel(effect), send);
      case LinkRequest.ReadCopies read -> peer.readCopies(sentinel(effect), read);
      case LinkRequest.AddMember add -> protocol(0, "ADD", add.member());
      case LinkRequest.CloseBarriers _ ->
          BarrierCloser.close(
              to, error -> sink.accept(new Event.BarriersClosed(link, attempt, error)));
    }
  }

  private void send(List<String> argv, Function<Optional<String>, Event> event) {
    to.send(argv, error -> sink.accept(event.apply(error)));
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

  /** The link to a peer serves many masters, so the name comes with each request. */
  private static String sentinel(Effect.Send effect) {
    return effect.renamedCommands().getOrDefault("SENTINEL", "SENTINEL");
  }

  /**
   * A master evicts before it runs its next command, so the promotion waits for this reply. A
   * transaction would not do: a server that denies MULTI runs the promotion regardless.
   */
  private synchronized void evictionStopped(LinkRequest.ChangeRole change, Answer<String> answer) {
    isStoppingEviction = false;
    if (answer.error().isEmpty()) {
      roles.changeRole(change);
    } else {
      Optional<String> refusal = answer.error().map(error -> error + WOULD_EVICT);
      sink.accept(new Event.RoleChangeAnswered(link, attempt, refusal));
    }
    while (!isStoppingEviction && !waiting.isEmpty()) {
      write(waiting.remove());
    }
  }
}
