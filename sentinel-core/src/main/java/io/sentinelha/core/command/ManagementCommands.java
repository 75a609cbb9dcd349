package io.sentinelha.core.command;

import io.sentinelha.core.engine.CandidateId;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.GroupSummary;
import io.sentinelha.core.engine.HelloMessage;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.Removal;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.failover.FailoverPauses;
import io.sentinelha.core.status.Overview;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.ByteText;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Glob;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.DeferredReply;
import io.sentinelha.resp.server.PipelinedReply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The SENTINEL subcommands that go through the engine, and PUBLISH of peers' hello messages. */
record ManagementCommands(
    Supplier<SupervisorView> view, EngineGateway engine, ProcessAccess host, Overview overview) {

  private static final int HIGHEST_PORT = 65_535;
  static final long SWITCHOVER_MILLIS = 10_000;
  private static final long LONGEST_SWITCHOVER_MILLIS = 600_000;

  private static final long PAUSE_SECONDS = 300;
  private static final int LONGEST_REASON = 256;

  private static final String NO_ADDRESS = "ERR Invalid IP address or hostname specified";

  /** Submits a request to the engine and replies with its answer. */
  void submit(CommandCall call, LongFunction<Event> event) {
    submit(call, event, ManagementCommands::write);
  }

  private void submit(
      CommandCall call, LongFunction<Event> event, BiConsumer<ReplyBuffer, EngineReply> writer) {
    DeferredReply later = call.defer();
    engine.submit(event, answer -> later.complete(reply -> writer.accept(reply, answer)));
  }

  /** Submits a change of the master, whose record will name the client. */
  private void order(CommandCall call, LongFunction<Event> event) {
    DeferredReply later = call.defer();
    engine.order(
        overview.onOrder(call.args().text(2), CommandLog.sender(call)),
        event,
        answer -> later.complete(reply -> write(reply, answer)));
  }

  private static void write(ReplyBuffer reply, EngineReply answer) {
    switch (answer) {
      case EngineReply.Done _ -> reply.ok();
      case EngineReply.Refused refused -> reply.error(ByteText.toBytes(refused.text()));
      case EngineReply.Count count -> reply.integer(count.value());
      case EngineReply.OkWithMessage told -> reply.simple(told.text());
      case EngineReply.DownState state -> {
        reply.array(3).integer(state.down() ? 1 : 0);
        reply.bulk(state.leader()).integer(state.leaderEpoch());
      }
    }
  }

  void isDown(CommandCall call) {
    Args request = call.args();
    long epoch = request.number(4);
    long port = request.number(3);
    String ip = request.text(2);
    CandidateId candidate = CandidateId.parse(request.text(5));
    submitPipelined(
        call,
        id ->
            new Event.IsDownAsked(
                id, ip, port, epoch, candidate.id(), candidate.electorate(), candidate.ordered()));
  }

  /** Keeps reading: peers ask about hundreds of masters at once, and each answer is saved first. */
  void submitPipelined(CommandCall call, LongFunction<Event> event) {
    PipelinedReply later = call.deferPipelined();
    engine.submit(event, answer -> later.complete(to -> write(to, answer)));
  }

  void copies(CommandCall call) {
    String name = call.args().text(2);
    submitPipelined(call, id -> new Event.CopiesAsked(id, name));
  }

  void summary(CommandCall call) {
    String name = call.args().text(2);
    GroupSummary summary =
        GroupSummary.parse(call.args().text(3)).orElseThrow(() -> CommandError.SYNTAX);
    submitPipelined(call, id -> new Event.SummaryReceived(id, name, summary));
  }

  void monitor(CommandCall call) {
    Args request = call.args();
    String name = ByteText.of(request.bytes(2));
    String host = request.text(3);
    long quorum = request.integer(5).orElse(Long.MAX_VALUE);
    if (quorum > Integer.MAX_VALUE) {
      throw CommandError.of("ERR Invalid quorum");
    }
    long port = request.number(4, CommandError.of("ERR Invalid port"));
    if (quorum <= 0) {
      throw CommandError.of("ERR Quorum must be 1 or greater.");
    }
    boolean takesNames = view.get().identity().resolvesNames();
    if (HostName.canonical(host).isEmpty() || (HostName.isName(host) && !takesNames)) {
      throw CommandError.of(NO_ADDRESS);
    }
    if (port < 0 || port > HIGHEST_PORT) {
      throw CommandError.of("ERR Invalid port number.");
    }
    Endpoint address = new Endpoint(HostName.canonical(host).orElseThrow(), (int) port);
    LongFunction<Event> event = id -> new Event.Monitor(id, name, address, (int) quorum);
    if (!HostName.isName(host)) {
      submit(call, event);
      return;
    }
    DeferredReply later = call.defer();
    this.host.lookUp(
        host,
        found -> {
          if (found) {
            engine.submit(event, answer -> later.complete(to -> write(to, answer)));
          } else {
            later.complete(to -> to.error(NO_ADDRESS));
          }
        });
  }

  /** The role goes with the group. Monitored again, a standby would count as a primary. */
  void remove(CommandCall call) {
    Args request = call.args();
    String name = request.text(2);
    boolean isForced = request.count() == 4 && request.is(3, "force");
    if (request.count() > 3 && !isForced) {
      throw CommandError.of("ERR wrong number of arguments for 'sentinel|remove' command");
    }
    PrimaryView master = view.get().primaries().get(name);
    if (!isForced && master != null && master.standby().record().mayBeStandby()) {
      throw CommandError.of(
          "STANDBY This group is a standby. If it is monitored again without standby-link, a failover lets it take writes beside its source. To delete it for good, use 'sentinel remove --force', or add FORCE");
    }
    submit(call, id -> new Event.Remove(id, name));
  }

  void set(CommandCall call) {
    Args request = call.args();
    String name = request.text(2);
    List<String> options = new ArrayList<>();
    for (int i = 3; i < request.count(); i++) {
      options.add(ByteText.of(request.bytes(i)));
    }
    Optional<ScriptOptions.Refusal> refusal =
        ScriptOptions.refusal(options, host.facts().deniesScriptChanges(), host::canRun);
    if (refusal.isEmpty()) {
      submit(call, id -> new Event.Set(id, name, List.copyOf(options)));
      return;
    }
    List<String> before = List.copyOf(options.subList(0, refusal.get().index()));
    EngineReply refused = new EngineReply.Refused(refusal.get().error());
    submit(
        call,
        id -> new Event.Set(id, name, before),
        (to, done) -> write(to, done instanceof EngineReply.Done ? refused : done));
  }

  void reset(CommandCall call) {
    Glob pattern = Glob.of(call.args().value(2));
    List<String> names =
        view.get().primaries().keySet().stream()
            .filter(name -> pattern.matches(Bytes.utf8(name)))
            .toList();
    submit(call, id -> new Event.Reset(id, names));
  }

  void failover(CommandCall call) {
    Args request = call.args();
    String name = request.text(2);
    if (request.count() == 3) {
      order(call, id -> new Event.ForceFailover(id, name));
    } else if (request.count() == 4 && request.is(3, "coordinated")) {
      order(call, id -> new Event.HandOver(id, name));
    } else if (request.count() == 6 && request.is(3, "keep")) {
      Endpoint node = address(request, 4);
      order(call, id -> new Event.KeepCopy(id, name, node));
    } else {
      throw CommandError.of("ERR wrong number of arguments for 'sentinel|failover' command");
    }
  }

  private static Endpoint address(Args request, int index) {
    long port = request.integer(index + 1).orElse(0);
    if (port < 1 || port > HIGHEST_PORT) {
      throw CommandError.of("ERR Invalid port");
    }
    return new Endpoint(request.text(index), (int) port);
  }

  void switchover(CommandCall call) {
    Args request = call.args();
    String name = request.text(2);
    Optional<Endpoint> to = Optional.empty();
    long timeout = SWITCHOVER_MILLIS;
    int next = 3;
    if (request.count() >= next + 3 && request.is(next, "to")) {
      to = Optional.of(address(request, next + 1));
      next += 3;
    }
    if (request.count() == next + 2 && request.is(next, "timeout")) {
      timeout = request.integer(next + 1).orElse(0);
      if (timeout < 1 || timeout > LONGEST_SWITCHOVER_MILLIS) {
        throw CommandError.of(
            "ERR TIMEOUT must be 1 to " + LONGEST_SWITCHOVER_MILLIS + " milliseconds");
      }
      next += 2;
    }
    if (request.count() != next) {
      throw CommandError.of(
          "ERR syntax error: SENTINEL SWITCHOVER <name> [TO <host> <port>] [TIMEOUT <ms>]");
    }
    Optional<Endpoint> wanted = to;
    long millis = timeout;
    order(call, id -> new Event.Switchover(id, name, wanted, millis));
  }

  /** An operator's PAUSE has no STAMP; one forwarded by a peer has. */
  void pause(CommandCall call) {
    Args request = call.args();
    String name = request.text(2);
    int next = 3;
    long seconds = PAUSE_SECONDS;
    if (request.count() > next && !request.is(next, "reason") && !request.is(next, "stamp")) {
      seconds = request.integer(next).orElse(0);
      next++;
    }
    String reason = "";
    if (request.count() >= next + 2 && request.is(next, "reason")) {
      reason = request.text(next + 1);
      next += 2;
    }
    long longest = Duration.ofMillis(FailoverPauses.MAX_PAUSE_MILLIS).toSeconds();
    long stamp = stamp(request, next, "PAUSE <name> [<seconds>] [REASON <text>]");
    if (seconds < 1 || seconds > longest) {
      throw CommandError.of("ERR A pause lasts 1 to " + longest + " seconds");
    }
    if (TextValidator.hasControl(reason) || TextValidator.isLonger(reason, LONGEST_REASON)) {
      throw CommandError.of(
          "ERR A reason has at most " + LONGEST_REASON + " bytes and no control characters");
    }
    pause(call, name, TimeUnit.SECONDS.toMillis(seconds), stamp, reason);
  }

  void resume(CommandCall call) {
    pause(call, call.args().text(2), 0, stamp(call.args(), 3, "RESUME <name>"), "");
  }

  private void pause(CommandCall call, String name, long millis, long stamp, String reason) {
    long wall = System.currentTimeMillis();
    submit(call, id -> new Event.PauseFailovers(id, name, millis, wall, stamp, reason));
  }

  /** Parses the optional STAMP at the end of a request; 0 if there is none. */
  private static long stamp(Args request, int at, String usage) {
    if (request.count() == at) {
      return 0;
    }
    boolean isGiven = request.count() == at + 2 && request.is(at, "stamp");
    long stamp = isGiven ? request.integer(at + 1).orElse(0) : 0;
    if (stamp <= 0 || stamp > Removal.MAX_STAMP) {
      throw CommandError.of("ERR syntax error: SENTINEL " + usage);
    }
    return stamp;
  }

  void flushConfig(CommandCall call) {
    submit(call, Event.FlushConfig::new);
  }

  void debug(CommandCall call) {
    Args request = call.args();
    ReplyBuffer reply = call.reply();
    if (request.count() == 2) {
      Map<String, Long> periods = view.get().periods();
      reply.map(periods.size());
      periods.forEach((name, value) -> reply.bulk(name).bulk(value.toString()));
      return;
    }
    Map<TunablePeriod, Long> changes = new LinkedHashMap<>();
    Optional<String> error = readPeriods(request, changes);
    // Options before an invalid one still apply, as in Redis Sentinel.
    submit(
        call,
        id -> new Event.Retune(id, changes),
        (to, done) -> error.ifPresentOrElse(to::error, () -> write(to, done)));
  }

  private static Optional<String> readPeriods(Args request, Map<TunablePeriod, Long> into) {
    for (int i = 2; i < request.count(); i += 2) {
      String name = request.text(i);
      Optional<TunablePeriod> period = TunablePeriod.named(name);
      if (period.isEmpty() || i + 1 == request.count()) {
        return Optional.of(
            "ERR Unknown option or number of arguments for SENTINEL DEBUG '"
                + TextValidator.truncate(name)
                + "'");
      }
      OptionalLong millis = request.integer(i + 1);
      if (millis.isEmpty() || millis.getAsLong() <= 0) {
        return Optional.of(
            "ERR Invalid argument '%s' for SENTINEL DEBUG '%s'"
                .formatted(TextValidator.truncate(request.text(i + 1)), name));
      }
      into.put(period.get(), millis.getAsLong());
    }
    return Optional.empty();
  }

  /** Replaces earlier simulations; options before an invalid one or HELP still apply. */
  void simulateFailure(CommandCall call) {
    Args request = call.args();
    List<String> points = List.of("crash-after-election", "crash-after-promotion");
    List<String> given =
        IntStream.range(2, request.count())
            .mapToObj(i -> request.text(i).toLowerCase(Locale.ROOT))
            .takeWhile(points::contains)
            .toList();
    int end = 2 + given.size();
    boolean isValid = end == request.count();
    boolean help = !isValid && request.is(end, "help");
    submit(
        call,
        id ->
            new Event.SimulateFailure(
                id, given.contains(points.get(0)), given.contains(points.get(1))),
        (to, done) -> {
          if (isValid) {
            write(to, done);
          } else if (help) {
            DiagnosticCommands.write(to, points);
          } else {
            to.error("ERR Unknown failure simulation specified");
          }
        });
  }

  /** Peers send their hello messages with PUBLISH; no other channel is accepted. */
  void publish(CommandCall call) {
    Args request = call.args();
    if (!request.text(1).equals(HelloMessage.CHANNEL)) {
      throw CommandError.of("ERR Only HELLO messages are accepted by Sentinel instances.");
    }
    if (request.length(2) <= HelloMessage.MAX_BYTES) {
      engine.post(new Event.HelloTold(request.text(2)));
    }
    call.reply().integer(1);
  }
}
