package io.sentinelha.core.runtime;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.history.FailoverHistory;
import io.sentinelha.core.link.LettuceLinks;
import io.sentinelha.core.state.StateSaver;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the engine's effects. They run in order on its thread, and must not block. */
record EffectRunner(
    LettuceLinks links,
    StateSaver saver,
    AddressCheck addresses,
    EngineRequests requests,
    FailoverHistory history,
    CauseLookup causes,
    ScriptExecutor scripts,
    ClientEvents clientEvents,
    SelfCheck selfCheck,
    SupervisorObserver observer,
    Executor engineThread,
    IntConsumer exitProcess) {

  private static final Logger log = LoggerFactory.getLogger("sentinel");

  void perform(Effect effect) {
    switch (effect) {
      case Effect.Send send -> links.send(send);
      case Effect.Open open -> links.open(open);
      case Effect.Close close -> links.close(close);
      case Effect.Save save -> {
        saver.save(save);
        addresses.tryAnnounced(save.state().identity()); // It may have been changed by a command.
      }
      case Effect.Announce announce -> announce(announce.notice());
      case Effect.Answer answer -> requests.answer(answer);
      case Effect.RecordFailover failover -> {
        history.submit(failover.account());
        causes.recorded(failover.account());
        observer.onAccount(failover.account());
      }
      case Effect.RunScript script ->
          // After this step's save has been requested.
          engineThread.execute(() -> scripts.run(script));
      case Effect.LookUp name -> links.lookUp(name);
      case Effect.Exit exit -> exitProcess.accept(exit.status());
    }
  }

  void announce(Notice notice) {
    switch (notice.level()) {
      case DEBUG -> log.trace("{} {}", notice.event(), notice.details());
      case VERBOSE -> log.debug("{} {}", notice.event(), notice.details());
      case NOTICE -> log.info("{} {}", notice.event(), notice.details());
      case WARNING -> log.warn("{} {}", notice.event(), notice.details());
    }
    if (notice.isPublished()) {
      clientEvents.publish(notice);
    }
    selfCheck.inspect(notice);
    observer.onNotice(notice);
  }
}
