package io.sentinelha.core.runtime;

import io.sentinelha.core.config.ServerSettings;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.HelloMessage;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.machine.SupervisorEngine;
import io.sentinelha.core.link.LettuceLinks;
import io.sentinelha.core.membership.Membership;
import io.sentinelha.quorum.Epoch;
import java.util.Collection;
import java.util.function.Consumer;

/** Gives a supervisor's {@link Membership} access to the engine. */
record ClusterHost(
    ServerSettings settings,
    SupervisorEngine engine,
    EngineLoop loop,
    LettuceLinks links,
    Consumer<Notice> announcer)
    implements Membership.Host {

  @Override
  public void execute(Runnable task) {
    loop.execute(task);
  }

  @Override
  public void feed(Event event) {
    loop.feed(event);
  }

  @Override
  public Epoch epoch() {
    return engine.epoch();
  }

  @Override
  public Collection<SupervisorView.PrimaryView> masters() {
    return loop.view().primaries().values();
  }

  @Override
  public Endpoint address() {
    String host = loop.view().identity().announceIp();
    int port = loop.view().identity().announcePort();
    return new Endpoint(
        host.isEmpty() ? settings.cluster().orElseThrow().self().host() : host,
        port == 0 ? settings.announcedPort() : port);
  }

  /**
   * Introduces a member to the engine as a peer. Hello messages travel through the masters, so
   * while a master is down, a new member would find no peers. Once introduced, it exchanges hellos
   * with them directly and learns the current master.
   */
  @Override
  public void onMemberAddress(String id, Endpoint address) {
    boolean isNew =
        loop.view().primaries().values().stream()
            .anyMatch(master -> master.peers().stream().noneMatch(p -> p.runId().equals(id)));
    if (isNew && address.isReachable()) {
      links
          .lookUp(address.host())
          .thenAccept(found ->
              found.ifPresent(
                  host -> loop.execute(() -> introduce(id, new Endpoint(host, address.port())))));
    }
  }

  private void introduce(String id, Endpoint address) {
    loop.view()
        .primaries()
        .forEach((name, master) -> {
          if (master.peers().stream().noneMatch(peer -> peer.runId().equals(id))) {
            HelloMessage hello = new HelloMessage(address, id, 0, name, master.node().address(), 0);
            loop.feed(new Event.HelloTold(hello.format()));
          }
        });
  }

  @Override
  public void announce(Notice notice) {
    announcer.accept(notice);
  }
}
