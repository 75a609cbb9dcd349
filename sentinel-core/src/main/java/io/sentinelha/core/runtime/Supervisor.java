package io.sentinelha.core.runtime;

import io.netty.channel.IoEventLoopGroup;
import io.netty.handler.ssl.SslContext;
import io.sentinelha.core.command.SentinelCommands;
import io.sentinelha.core.command.SentinelServer;
import io.sentinelha.core.config.ConfigFile;
import io.sentinelha.core.config.ConfigFileStateStore;
import io.sentinelha.core.config.SaveResult;
import io.sentinelha.core.config.SentinelConfig;
import io.sentinelha.core.config.ServerSettings;
import io.sentinelha.core.discovery.PodLabeller;
import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.machine.SupervisorEngine;
import io.sentinelha.core.hello.HelloAuthenticator;
import io.sentinelha.core.history.FailoverHistory;
import io.sentinelha.core.link.LettuceLinks;
import io.sentinelha.core.membership.Membership;
import io.sentinelha.core.recorder.Recorder;
import io.sentinelha.core.state.StateSaver;
import io.sentinelha.core.status.Controls;
import io.sentinelha.core.status.HealthReport;
import io.sentinelha.core.status.Overview;
import io.sentinelha.resp.acl.Acl;
import io.sentinelha.resp.net.EventLoops;
import io.sentinelha.resp.net.TlsSettings;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running supervisor. Wires the engine to its links, its disk and its clients:
 *
 * <pre>
 * clients, peers ──→ command server ──┐                     ┌──→ links (data nodes, peers)
 * links ──────────────────────────────┼──→ engine ──effects─┼──→ saver (disk)
 * saver ──────────────────────────────┘  (one thread)       ├──→ pub/sub, log, observer
 *                                                           └──→ answers to clients
 * </pre>
 *
 * <p>{@link EngineRequests} carries commands in, and {@link EffectRunner} the effects out.
 */
public final class Supervisor implements AutoCloseable {

  /** The program that embeds a supervisor. */
  public interface Owner {

    /** This software's version. */
    String version();

    /** A client sent SHUTDOWN. Called on any thread; must not block. */
    void shutDown();

    /** Exits at once with a status, after a simulated crash or a broken invariant. */
    IntConsumer exit();

    /** Changes the log level. */
    Consumer<ServerSettings.LogLevel> logLevel();
  }

  /** The exit status after a broken invariant in the engine. */
  public static final int BROKEN_STATUS = 70;

  private static final Logger log = LoggerFactory.getLogger("sentinel");
  private static final int SERVER_THREADS = 1;
  private static final int ID_BYTES = 20;
  private static final long TICK_MILLIS = 100;

  private final Optional<Recorder> recorder;
  private final ConfigFileStateStore store;
  private final Owner owner;
  private final long startNanos = System.nanoTime();
  private final EngineLoop loop;
  private final StateSaver saver;
  private final FailoverHistory history;
  private final AddressCheck addresses;
  private final HelloAuthenticator hellos;
  private final LettuceLinks links;
  private final Optional<Membership> membership;
  private final Optional<ClusterWideCommands> clusterWide;
  private final IoEventLoopGroup group;
  private final ClientListener listener;
  private final EngineRequests requests;
  private final EffectRunner effects;
  private final ScriptExecutor scripts;
  private final SelfCheck selfCheck;
  private final LiveOverview overview;
  private final SwitchoverPlanner switchovers;
  private final Optional<PodLabeller> labeller;
  private final DemotedMasterWatcher demotedMasters;
  private final Optional<CertificateWatcher> certificates;
  private final CauseLookup causes;
  private final ClientEvents clientEvents;
  private final AtomicBoolean closed = new AtomicBoolean();

  private Supervisor(
      ConfigFile file, SupervisorObserver observer, Owner owner, Optional<Recorder> recorder)
      throws IOException {
    this.recorder = recorder;
    SentinelConfig config = file.config();
    ServerSettings settings = config.server();
    DurableState state = config.state();
    this.owner = owner;
    this.store = new ConfigFileStateStore(file);
    this.saver = new StateSaver(store, this::post, observer::onSave);
    this.scripts =
        new ScriptExecutor(
            settings.daemon().directory(),
            this::now,
            this::announce,
            observer::onScripts,
            saver::awaitCompaction);
    this.history =
        new FailoverHistory(
            new HistoryStore(file.history()),
            () -> System.currentTimeMillis() - now(),
            FailoverHistory.Bounds.DEFAULT);
    this.hellos =
        new HelloAuthenticator(file.helloAuth(), state.myId(), new SecureRandom(), this::now);
    this.selfCheck = new SelfCheck(file, file.history().folder());
    this.overview =
        new LiveOverview(
            this::published,
            this::requestView,
            this::now,
            this::post,
            history,
            processObserver(settings),
            this::probe);
    this.switchovers =
        new SwitchoverPlanner(
            overview, this::probe, this::now, this::post, file.helloAuth().isRequired());
    this.labeller = settings.podLabels().map(labels -> new PodLabeller(labels, this::view));
    this.group = EventLoops.create(SERVER_THREADS, "clients");
    this.requests = createRequests();
    this.listener = new ClientListener(config, commands(), group, observer);
    this.clientEvents = new ClientEvents(this::view, listener::publish);
    if (settings.users().file().isEmpty()) { // With an aclfile, only ACL SAVE stores users.
      Acl acl = listener.server().acl();
      file.startsWithUsers(acl.definitions());
      acl.persistTo(new SavedUsers(acl, store, requests));
    }
    this.addresses = new AddressCheck(settings, () -> !view().identity().announceIp().isEmpty());
    Optional<TlsSettings> linkTls =
        settings.tls().onLinks() ? Optional.of(listener.tls()) : Optional.empty();
    this.links =
        new LettuceLinks(
            new LettuceLinks.Settings(
                state.myId(),
                settings.requirePass(),
                settings.listen().sourceAddress(),
                settings.listen().bind(),
                state.addresses(),
                linkTls.map(tls -> tls::clientContext)),
            event -> {
              addresses.inspect(event);
              noteStart(event);
              hellos.incoming(event).forEach(switchovers::post);
            });
    // Created last, because the engine's timeouts start here.
    RandomGenerator random = recorder.map(Recorder::random).orElseGet(SecureRandom::new);
    SupervisorEngine engine = new SupervisorEngine(state, settings.announcedPort(), random, now());
    EngineLoop.Stepper stepper =
        recorder
            .<EngineLoop.Stepper>map(r -> (now, event) -> r.step(engine, now, event))
            .orElse(engine::step);
    this.loop =
        new EngineLoop(
            engine, stepper, this::now, this::perform, links::ioBarrier, this::broken, observer);
    this.demotedMasters = new DemotedMasterWatcher(this::view, probe(), this::now);
    this.causes = new CauseLookup(this::view, probe(), history);
    this.effects =
        new EffectRunner(
            links,
            saver,
            addresses,
            requests,
            history,
            causes,
            scripts,
            clientEvents,
            selfCheck,
            observer,
            loop::execute,
            this::exit);
    this.certificates =
        settings.tls().isOn()
            ? Optional.of(
                new CertificateWatcher(this::view, settings, listener.tls(), links, this::now))
            : Optional.empty();
    this.membership =
        settings.cluster().isEmpty()
            ? Optional.empty()
            : Optional.of(
                new Membership(
                    file,
                    linkTls.map(TlsSettings::files),
                    this::now,
                    new ClusterHost(settings, engine, loop, links, this::announce)));
    this.clusterWide =
        membership.map(m -> new ClusterWideCommands(m, engine::view, requests::toEngine));
  }

  /**
   * Starts a supervisor, which is listening and monitoring when this returns.
   *
   * @throws IOException if it cannot listen on an address or save a new id, or its state is in use
   */
  public static Supervisor start(ConfigFile file, SupervisorObserver observer, Owner owner)
      throws IOException {
    return start(file, observer, owner, Optional.empty());
  }

  /**
   * Starts a supervisor that records the engine's events.
   *
   * @throws IOException also if the recording directory cannot be used
   */
  public static Supervisor start(
      ConfigFile file,
      SupervisorObserver observer,
      Owner owner,
      Optional<Recorder.Settings> recording)
      throws IOException {
    ConfigFile locked = file.lockAndRefresh(Supervisor::newId);
    try {
      return startLocked(locked, observer, owner, recording);
    } catch (IOException | RuntimeException e) {
      locked.unlock();
      throw e;
    }
  }

  private static Supervisor startLocked(
      ConfigFile file,
      SupervisorObserver observer,
      Owner owner,
      Optional<Recorder.Settings> recording)
      throws IOException {
    if (file.config().isNewId() || file.isStateFileOutdated()) {
      SaveResult result = file.save(file.config().state());
      // Save the id before announcing it, or a crash would replace it with another.
      if (!result.isSaved() && file.config().isNewId()) {
        throw new IOException(result.toString());
      }
    }
    Optional<Recorder> recorder = Optional.empty();
    if (recording.isPresent()) {
      recorder =
          Optional.of(
              Recorder.open(
                  recording.get(), owner.version(), observer::onRecorded, observer::onUnrecorded));
    }
    Supervisor supervisor;
    try {
      supervisor = new Supervisor(file, observer, owner, recorder);
    } catch (IOException | RuntimeException e) {
      recorder.ifPresent(Recorder::close); // Its lock would refuse the caller's next attempt.
      throw e;
    }
    try {
      supervisor.open();
      return supervisor;
    } catch (IOException | RuntimeException e) {
      supervisor.close();
      throw e;
    }
  }

  private void noteStart(Event event) {
    if (event instanceof Event.ChannelOpened opened && opened.kind() == ChannelKind.COMMAND) {
      addressInView(opened.link()).ifPresent(overview.writePath::onConnected);
    } else if (event instanceof Event.InfoAnswered answer && answer.info().isPresent()) {
      addressInView(answer.link())
          .ifPresent(node -> overview.writePath.onInfo(node, answer.info().orElseThrow()));
    }
  }

  private Optional<Endpoint> addressInView(LinkId link) {
    return links
        .addressOf(link)
        .map(node -> view().identity().announcesNames() ? node : links.resolved(node));
  }

  private void post(Event event) {
    loop.post(event);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The timer ends with its group.
  private void open() throws IOException {
    links.warmUp(); // Before listening, so that a reachable supervisor is also ready.
    listener.open();
    restorePauses();
    if (membership.isPresent()) {
      membership.get().open();
      group
          .next()
          .scheduleAtFixedRate(
              membership.get()::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }
    saver.start();
    history.start();
    loop.post(new Event.Started());
    loop.start();
    group.next().scheduleAtFixedRate(overview::sampleOffsets, 1, 1, TimeUnit.SECONDS);
    group.next().scheduleAtFixedRate(overview.writePath::expire, 10, 10, TimeUnit.SECONDS);
    group
        .next()
        .scheduleWithFixedDelay(
            () -> listener.server().engineChecked(isAlive()), 1, 1, TimeUnit.SECONDS);
    group.next().scheduleWithFixedDelay(listener::countClients, 1, 1, TimeUnit.SECONDS);
    labeller.ifPresent(PodLabeller::start);
    demotedMasters.start();
    certificates.ifPresent(CertificateWatcher::start);
    log.info("Sentinel ID is {}", config().state().myId());
    addresses.tryAnnounced(config().state().identity());
  }

  /** Restores the remaining time of failover pauses by the wall clock; the engine caps it. */
  private void restorePauses() {
    long wall = System.currentTimeMillis();
    for (DurableState.Primary master : config().state().primaries()) {
      master
          .pause()
          .filter(pause -> pause.until() > wall)
          .ifPresent(pause ->
              loop.post(
                  new Event.PauseFailovers(
                      0,
                      master.name(),
                      pause.until() - wall,
                      wall,
                      pause.stamp(),
                      pause.reason())));
    }
  }

  private EngineRequests createRequests() {
    return new EngineRequests(() -> loop, () -> clusterWide, this::switchOver);
  }

  private SentinelCommands commands() {
    return new SentinelCommands(
        this::view,
        this::now,
        requests,
        new ProcessHost(owner, store, scripts, () -> listener, () -> links),
        overview,
        () -> membership);
  }

  /** A new id for a supervisor that has none. */
  public static String newId() {
    byte[] id = new byte[ID_BYTES];
    new SecureRandom().nextBytes(id);
    return HexFormat.of().formatHex(id);
  }

  public SentinelConfig config() {
    return store.file().config();
  }

  /** The last published view. */
  public SupervisorView view() {
    return loop.view();
  }

  private TimedView published() {
    return loop.published();
  }

  private void requestView() {
    loop.requestView();
  }

  /** The status, forecast and history queries for operators. */
  public Overview overview() {
    return overview;
  }

  /** The switchover, failover and pause operations for operators. */
  public Controls controls() {
    return new EngineControls(requests, switchovers, overview, "this process");
  }

  private NodeProbe probe() {
    return new NodeProbe(links, loop::execute);
  }

  private ProcessObserver processObserver(ServerSettings settings) {
    return new ProcessObserver(
        owner.version(),
        settings,
        selfCheck,
        hellos,
        history,
        () -> listener,
        () -> addresses,
        () -> links,
        () -> certificates,
        () -> membership);
  }

  /** The health of all masters, without advice on the machine; may block for 25 ms. */
  public HealthReport health() {
    return overview.healthWithoutAdvice();
  }

  /** Whether clients are served without authentication; this can change at run time. */
  public CompletableFuture<Boolean> isOpenToAll() {
    return CompletableFuture.supplyAsync(listener::isOpenToAll, group);
  }

  /** The TLS context for new client connections; requires a {@code tls-port}. */
  public SslContext tlsContext() {
    return listener.tls().context();
  }

  /** The clock of the view's timestamps, in milliseconds. */
  public long now() {
    // Begins at 1, so that no moment is mistaken for "never".
    return 1 + (System.nanoTime() - startNanos) / 1_000_000;
  }

  /** Whether the engine is running and has recently published a view. */
  public boolean isAlive() {
    return loop.isAlive();
  }

  private void perform(Effect effect) {
    hellos.outgoing(effect).forEach(effects::perform);
  }

  private void announce(Notice notice) {
    effects.announce(notice);
  }

  private void broken(Throwable failure) {
    exit(BROKEN_STATUS);
  }

  private void exit(int status) {
    recorder.ifPresent(Recorder::closeBeforeExit); // The exit skips the normal shutdown.
    owner.exit().accept(status);
  }

  /**
   * Stops listening, monitoring and saving, in this order. Waits for pending writes however slow
   * the disk is, so the caller may then reopen or delete the files.
   */
  @Override
  public void close() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    addresses.close();
    listener.close();
    membership.ifPresent(Membership::close);
    overview.close();
    labeller.ifPresent(PodLabeller::close);
    demotedMasters.close();
    certificates.ifPresent(CertificateWatcher::close);
    causes.close();
    scripts.close();
    loop.stop();
    links.close();
    saver.close();
    history.close();
    store.file().unlock();
    recorder.ifPresent(Recorder::close);
    group.shutdownGracefully(0, 100, TimeUnit.MILLISECONDS).awaitUninterruptibly(200);
  }

  /** Tells the clients first, and then plans the switchover. */
  private void switchOver(Event.Switchover switchover) {
    SentinelServer server = listener.server();
    clientEvents.switchOver(
        switchover, server.scheduler(), server::hasLettuceSubscriber, switchovers::post);
  }
}
