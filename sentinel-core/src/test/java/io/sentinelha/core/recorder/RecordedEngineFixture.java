package io.sentinelha.core.recorder;

import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.machine.SupervisorEngine;
import io.sentinelha.quorum.Epoch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/** An engine with a recorder, and fake nodes that answer most of its requests. */
final class RecordedEngineFixture implements AutoCloseable {

  private final Recorder recorder;
  private final SupervisorEngine engine;
  private final RandomGenerator random = new SplittableRandom(11);
  private final Queue<Event> waiting = new ArrayDeque<>();
  private final List<String> announced = new ArrayList<>();
  private final AtomicLong dropped;
  private long now = 1;

  private RecordedEngineFixture(Path folder, int megabytes, DurableState state) throws IOException {
    AtomicLong count = new AtomicLong();
    this.dropped = count;
    this.recorder =
        Recorder.open(
            new Recorder.Settings(folder, megabytes), "1.2.3", bytes -> {}, count::addAndGet);
    this.engine = new SupervisorEngine(state, 26379, recorder.random(), now);
    feed(new Event.Started());
  }

  static RecordedEngineFixture into(Path folder) throws IOException {
    return into(folder, 64);
  }

  static RecordedEngineFixture into(Path folder, int megabytes) throws IOException {
    return withMasters(folder, megabytes, 1);
  }

  static RecordedEngineFixture withMasters(Path folder, int megabytes, int masters)
      throws IOException {
    return new RecordedEngineFixture(folder, megabytes, state(masters, Credentials.NONE));
  }

  static RecordedEngineFixture withPassword(Path folder, String password) throws IOException {
    Credentials auth = new Credentials(Optional.of("user"), Optional.of(password));
    return new RecordedEngineFixture(folder, 64, state(1, auth));
  }

  private static DurableState state(int masters, Credentials auth) {
    List<DurableState.Primary> all = new ArrayList<>();
    for (int i = 0; i < masters; i++) {
      all.add(
          new DurableState.Primary(
              i == 0 ? "p" : "p" + i,
              new Endpoint("10.0.0.1", 6379 + i),
              Epoch.ZERO,
              Epoch.ZERO,
              PrimarySettings.defaults(1).withDownAfterMillis(1_000).withAuth(auth),
              List.of(new Endpoint("10.0.0.2", 6379)),
              List.of()));
    }
    return new DurableState("0".repeat(40), Epoch.ZERO, DurableState.Identity.DEFAULT, all);
  }

  List<String> announced() {
    return announced;
  }

  long dropped() {
    return dropped.get();
  }

  /** Lets time pass; links come and go. */
  void fly(long millis) {
    long end = now + millis;
    while (now < end) {
      now = Math.max(now + 1, engine.nextWake());
      feed(new Event.Tick());
    }
  }

  void feed(Event event) {
    waiting.add(event);
    Event next;
    while ((next = waiting.poll()) != null) {
      recorder.step(engine, now, next).forEach(this::perform);
    }
  }

  /** A third of the requests get no reply. */
  private boolean isSilent() {
    return now / 5_000 % 3 == 2;
  }

  private void perform(Effect effect) {
    if (effect instanceof Effect.Open open) {
      boolean works = !isSilent() && random.nextInt(3) > 0;
      waiting.add(
          works
              ? new Event.ChannelOpened(open.link(), open.kind(), open.attempt(), "10.0.1.1")
              : new Event.ChannelClosed(
                  open.link(), open.kind(), open.attempt(), Event.Cause.REFUSED));
    } else if (effect instanceof Effect.Send send && !isSilent()) {
      answer(send);
    } else if (effect instanceof Effect.Save save) {
      waiting.add(new Event.Saved(save.version()));
    } else if (effect instanceof Effect.Announce announce) {
      Notice notice = announce.notice();
      announced.add(notice.event() + " " + notice.details());
    }
  }

  private void answer(Effect.Send send) {
    if (random.nextInt(200) == 0) {
      waiting.add(
          new Event.ChannelClosed(
              send.link(), ChannelKind.COMMAND, send.attempt(), Event.Cause.RESET));
    } else if (send.request() instanceof LinkRequest.Ping) {
      waiting.add(new Event.PingAnswered(send.link(), send.attempt(), Event.PingReply.PONG));
    } else if (send.request() instanceof LinkRequest.Info) {
      String info = "run_id:" + "a".repeat(40) + "\r\nrole:master\r\nmaster_repl_offset:" + now;
      waiting.add(
          new Event.InfoAnswered(send.link(), send.attempt(), Optional.of(NodeInfo.parse(info))));
    } else if (send.request() instanceof LinkRequest.Hello hello) {
      waiting.add(new Event.HelloAnswered(send.link(), send.attempt(), hello.masterId(), true));
    }
  }

  @Override
  public void close() {
    recorder.close();
  }
}
