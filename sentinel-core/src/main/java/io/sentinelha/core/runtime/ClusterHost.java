package io.sentinelha.core.runtime;

import io.sentinelha.core.bus.ClusterBus;
import io.sentinelha.core.cluster.ClusterSettings;
import io.sentinelha.core.config.ConfigFile;
import io.sentinelha.core.config.ServerSettings;
import io.sentinelha.core.discovery.NodeFinder;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.HelloMessage;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.machine.SupervisorEngine;
import io.sentinelha.core.membership.ClusterFile;
import io.sentinelha.core.membership.Membership;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.resp.net.TlsFiles;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Builds a supervisor's {@link Membership} and gives it access to the engine. */
final class ClusterHost implements Membership.Host {

  private final ServerSettings settings;
  private final ClusterSettings cluster;
  private final SupervisorEngine engine;
  private final EngineLoop loop;
  private final Lookup lookup;
  private final Consumer<Notice> announcer;

  /** Resolves a host name, and calls back on any thread. */
  interface Lookup extends BiConsumer<String, Consumer<Optional<String>>> {}

  ClusterHost(
      ServerSettings settings,
      SupervisorEngine engine,
      EngineLoop loop,
      Lookup lookup,
      Consumer<Notice> announcer) {
    this.settings = settings;
    this.cluster = settings.cluster().orElseThrow();
    this.engine = engine;
    this.loop = loop;
    this.lookup = lookup;
    this.announcer = announcer;
  }

  /** Creates the membership without starting it; fails if the cluster file is damaged. */
  Membership membership(ConfigFile file, Optional<TlsFiles> tls, LongSupplier clock)
      throws IOException {
    return new Membership(
        cluster,
        file.config().state(),
        new ClusterFile(file.cluster()),
        owner -> new ClusterBus(cluster, settings.listen().bind(), tls, owner),
        NodeFinder.of(cluster),
        new SecureRandom(),
        clock,
        this);
  }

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
        host.isEmpty() ? cluster.self().host() : host, port == 0 ? settings.announcedPort() : port);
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
      lookup.accept(
          address.host(),
          found ->
              found.ifPresent(
                  host -> loop.execute(() -> introduce(id, new Endpoint(host, address.port())))));
    }
  }

  private void introduce(String id, Endpoint address) {
    loop.view()
        .primaries()
        .forEach(
            (name, master) -> {
              if (master.peers().stream().noneMatch(peer -> peer.runId().equals(id))) {
                HelloMessage hello =
                    new HelloMessage(address, id, 0, name, master.node().address(), 0);
                loop.feed(new Event.HelloTold(hello.format()));
              }
            });
  }

  @Override
  public void announce(Notice notice) {
    announcer.accept(notice);
  }
}
