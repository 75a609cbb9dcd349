package io.sentinelha.core.membership;

import io.sentinelha.core.bus.ClusterBus;
import io.sentinelha.core.cluster.ClusterSettings;
import io.sentinelha.core.cluster.Discovery;
import io.sentinelha.core.config.ConfigFile;
import io.sentinelha.core.config.ServerSettings;
import io.sentinelha.core.config.cluster.RuntimeClusterSettings;
import io.sentinelha.core.discovery.NodeFinder;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Electorate;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.roster.ClusterEffect;
import io.sentinelha.quorum.roster.ClusterError;
import io.sentinelha.quorum.roster.ClusterMember;
import io.sentinelha.quorum.roster.ClusterMessage;
import io.sentinelha.quorum.roster.ClusterNode;
import io.sentinelha.quorum.roster.ClusterPolicy;
import io.sentinelha.quorum.roster.ClusterStatus;
import io.sentinelha.quorum.roster.DurableClusterState;
import io.sentinelha.quorum.roster.Envelope;
import io.sentinelha.quorum.roster.LocalSupervisor;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.quorum.roster.Roster;
import io.sentinelha.resp.net.TlsFiles;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;

/**
 * Runs a supervisor's {@link ClusterNode} and connects it to the bus, the cluster file, discovery
 * and the engine. It runs on the engine thread, so a change of the voters applies to the engine's
 * very next step and never races with a vote.
 */
public final class Membership implements AutoCloseable {

  private static final long HEARTBEAT_MILLIS = 1_000;
  private static final int MAX_UNREACHABLE = 100;
  private static final int TICKS_PER_SECOND = 10;

  /** What membership needs from its supervisor. */
  public interface Host {

    /** Queues a task for the engine thread. */
    void execute(Runnable task);

    /** Passes an event to the engine at once. Engine thread only. */
    void feed(Event event);

    /** The engine's current epoch. Engine thread only. */
    Epoch epoch();

    Collection<PrimaryView> masters();

    /** The address that this supervisor announces to clients and peers. */
    Endpoint address();

    /** Reports the address that another member announces. Engine thread only. */
    void onMemberAddress(String id, Endpoint address);

    void announce(Notice notice);
  }

  /** The result of a command: an error code and message, or neither on success. */
  public record Outcome(Optional<ClusterError> refusal, String text) {

    /** The error reply, which starts with a one-word code such as {@code NOQUORUM}. */
    public Optional<String> error() {
      return refusal.map(code -> code.name().replace("_", "") + " " + text);
    }
  }

  private record Held(long version, ClusterEffect output) {}

  private volatile ClusterSettings settings;
  private final Host host;
  private final LongSupplier clock;
  private final ClusterNode node;
  private final ClusterBus bus;
  private final EnvelopeTransport transport;
  private final ClusterFileWriter fileWriter;
  private final DiscoveryLoop discovery;
  private final long born = System.currentTimeMillis();

  private final Map<Long, Consumer<Outcome>> commands = new HashMap<>();
  private final Map<NodeName, String> unreachable = new ConcurrentHashMap<>();
  private final Deque<Held> held = new ArrayDeque<>();
  private final SharedSettingsApplier installer;
  private DurableClusterState saved;
  private long version;
  private long savedVersion;
  private long lastCommand;
  private boolean isFailing;
  private int ticks;
  private Optional<Electorate> electorate = Optional.empty();
  private volatile ClusterStatus status;

  /**
   * @param tls empty if the bus does not use TLS
   * @throws IOException if the cluster file is damaged
   */
  public Membership(ConfigFile config, Optional<TlsFiles> tls, LongSupplier clock, Host host)
      throws IOException {
    ServerSettings server = config.config().server();
    DurableState state = config.config().state();
    ClusterFile file = new ClusterFile(config.cluster());
    this.settings = server.cluster().orElseThrow();
    this.host = host;
    this.clock = clock;
    this.installer = new SharedSettingsApplier(state, host);
    ClusterMember self = new ClusterMember(settings.self(), state.myId());
    DurableClusterState before = file.read().orElse(DurableClusterState.EMPTY);
    requireSameName(before, self);
    this.node =
        new ClusterNode(
            self,
            rules(settings),
            before,
            new SupervisorAdapter(),
            new SecureRandom(),
            clock.getAsLong());
    this.saved = before;
    this.status = node.status();
    this.bus = new ClusterBus(settings, server.listen().bind(), tls, new BusCallbacks());
    this.transport = new EnvelopeTransport(bus::send, bus::forget);
    this.fileWriter = new ClusterFileWriter(file, this::saved);
    this.discovery =
        new DiscoveryLoop(
            NodeFinder.of(settings),
            settings.retry(),
            names -> act(cluster -> cluster.onDiscovered(clock.getAsLong(), names)));
  }

  private static ClusterPolicy rules(ClusterSettings s) {
    return new ClusterPolicy(
        !(s.discovery() instanceof Discovery.Manual),
        s.bootstrapExpect(),
        HEARTBEAT_MILLIS,
        s.autoheal().toMillis(),
        s.autoclean().toMillis(),
        s.autocleanMinMembers());
  }

  /** The other members know this node by its name, so it must not change across restarts. */
  private static void requireSameName(DurableClusterState before, ClusterMember self)
      throws IOException {
    Roster roster = before.ledger().roster();
    Optional<ClusterMember> known =
        roster.member(self.id()).filter(m -> !m.name().equals(self.name()));
    if (known.isPresent() && roster.members().size() > 1) {
      throw new IOException(
          "node.name is "
              + self.name()
              + ", but the cluster knows this supervisor as "
              + known.get().name()
              + ": set that name again, or leave the cluster first ('sentinel cluster leave')");
    }
  }

  /** Starts the bus and discovery; fails if the bus port is in use. */
  public void open() throws IOException {
    bus.open();
    fileWriter.start();
    act(cluster -> {
      installer.install(cluster.roster(), cluster.saved().isOut());
      host.feed(new Event.Voters(electorate(cluster)));
    });
    discovery.start();
  }

  /** Must be called every 100 ms, from any thread. */
  public void tick() {
    act(cluster -> {
      cluster.tick(clock.getAsLong());
      if (++ticks % TICKS_PER_SECOND == 0) {
        cluster.observeVoters(clock.getAsLong(), plainVoters());
        transport.dropIdle(clock.getAsLong());
      }
    });
  }

  /** The ids of the live peers that vote without a roster, such as Redis Sentinels. */
  private Set<String> plainVoters() {
    return host.masters().stream()
        .flatMap(master -> master.peers().stream())
        .filter(peer -> peer.isPlain() && !peer.isDown())
        .map(PeerView::runId)
        .collect(Collectors.toSet());
  }

  /** Whether this is a cluster directive, changeable or not. */
  public static boolean isOption(String name) {
    return RuntimeClusterSettings.isAboutCluster(name);
  }

  /** Why the directive cannot take this value at run time; empty if it can. */
  public static Optional<String> validateOption(String name, String value) {
    return RuntimeClusterSettings.validate(name, value);
  }

  /** The current values of the directives that can change at run time. */
  public Map<String, String> options() {
    return RuntimeClusterSettings.texts(settings);
  }

  /** Applies values that have passed {@link #validateOption}. */
  public void changeOptions(Map<String, String> values) {
    act(cluster -> {
      settings = RuntimeClusterSettings.change(settings, values);
      cluster.setPolicy(rules(settings));
    });
  }

  /** The most recent status snapshot. */
  public ClusterStatus status() {
    return status;
  }

  /** The last error for each node that the bus cannot reach. */
  public Map<NodeName, String> unreachable() {
    return Map.copyOf(unreachable);
  }

  /** Why discovery fails; empty if it works. */
  public String discoveryError() {
    return discovery.error();
  }

  private void act(Consumer<ClusterNode> action) {
    host.execute(() -> {
      action.accept(node);
      settle();
    });
  }

  /** Applies decisions locally at once, and holds outgoing effects until the state is on disk. */
  private void settle() {
    DurableClusterState now = node.saved();
    if (!now.equals(saved)) {
      saved = now;
      version++;
      fileWriter.save(version, now);
    }
    Electorate voters = electorate(node);
    if (!electorate.equals(Optional.of(voters))) {
      electorate = Optional.of(voters);
      host.feed(new Event.Voters(voters));
    }
    for (ClusterEffect output : node.drain()) {
      if (output instanceof ClusterEffect.Installed installed) {
        installer.install(installed.roster(), installed.isReset());
      } else if (!(isFailing
          && output instanceof ClusterEffect.Send)) { // Lost messages are sent again.
        held.add(new Held(version, output));
      }
    }
    status = node.status();
    release();
  }

  private Electorate electorate(ClusterNode cluster) {
    Roster roster = cluster.roster();
    return new Electorate(
        roster.electorate(),
        cluster.floor(),
        roster.members().stream().map(ClusterMember::id).toList(),
        roster.plain(),
        cluster.isForcedAlone() ? 1 : settings.minVoters(),
        cluster.isChanging());
  }

  private void saved(long done, String failure) {
    host.execute(() -> {
      if (failure.isEmpty()) {
        savedVersion = Math.max(savedVersion, done);
        isFailing = false;
        release();
      } else if (!isFailing) {
        isFailing = true;
        warn("-cluster-save-failed", "reason=" + TextValidator.quoted(failure));
      }
    });
  }

  private void release() {
    while (!held.isEmpty() && held.peek().version() <= savedVersion) {
      perform(held.poll().output());
    }
  }

  private void perform(ClusterEffect output) {
    if (output instanceof ClusterEffect.Send send) {
      transport.send(send.to(), send.letter(), clock.getAsLong());
    } else if (output instanceof ClusterEffect.Answer answer) {
      Consumer<Outcome> then = commands.remove(answer.request());
      if (then != null) {
        then.accept(new Outcome(answer.refusal(), answer.text()));
      }
    } else if (output instanceof ClusterEffect.Announce news) {
      warn(news.event(), news.text());
    }
  }

  private void warn(String event, String text) {
    host.announce(new Notice(Notice.Level.WARNING, event, text));
  }

  // Commands, from any thread.

  public void join(NodeName target, boolean force, Consumer<Outcome> then) {
    Consumer<Outcome> done =
        outcome -> {
          if (outcome.refusal().equals(Optional.of(ClusterError.NODE_DOWN))) {
            bus.forget(target); // So that a retry reports the error again.
          }
          then.accept(outcome);
        };
    command(done, (cluster, id) -> cluster.join(clock.getAsLong(), id, target, force));
  }

  public void leave(boolean force, Consumer<Outcome> then) {
    command(then, (cluster, id) -> cluster.leave(clock.getAsLong(), id, force));
  }

  public void forceLeave(NodeName name, boolean force, Consumer<Outcome> then) {
    command(then, (cluster, id) -> cluster.forceLeave(clock.getAsLong(), id, name, force));
  }

  public void forceNewCluster(NodeName name, String token, Consumer<Outcome> then) {
    command(then, (cluster, id) -> cluster.forceNewCluster(clock.getAsLong(), id, name, token));
  }

  public void forget(String id, Consumer<Outcome> then) {
    command(then, (cluster, request) -> cluster.forget(clock.getAsLong(), request, id));
  }

  public void heal(Consumer<Outcome> then) {
    act(cluster -> cluster.heal(clock.getAsLong()));
    then.accept(new Outcome(Optional.empty(), ""));
  }

  public void discover(boolean enabled, Consumer<Outcome> then) {
    act(cluster -> cluster.setDiscovery(enabled));
    then.accept(new Outcome(Optional.empty(), ""));
  }

  /** Makes all members monitor another master. */
  public void monitor(Event.Monitor request, Consumer<Outcome> then) {
    share(SharedMasters.monitor(request), then);
  }

  public void remove(String name, Consumer<Outcome> then) {
    command(
        then,
        (cluster, id) ->
            cluster.updateSettings(
                clock.getAsLong(), id, SharedMasters.remove(name, cluster.roster().shared())));
  }

  public void set(Event.Set request, Consumer<Outcome> then) {
    share(SharedMasters.set(request), then);
  }

  private void share(SortedMap<String, Optional<String>> texts, Consumer<Outcome> then) {
    command(then, (cluster, id) -> cluster.updateSettings(clock.getAsLong(), id, texts));
  }

  private void command(Consumer<Outcome> then, ObjLongConsumer<ClusterNode> command) {
    act(cluster -> {
      long id = ++lastCommand;
      commands.put(id, then);
      command.accept(cluster, id);
    });
  }

  @Override
  public void close() {
    discovery.close();
    bus.close();
    fileWriter.close();
  }

  private final class BusCallbacks implements ClusterBus.Owner {
    @Override
    public void onMessage(NodeName from, byte[] message) {
      unreachable.remove(from);
      EnvelopeTransport.read(from, message)
          .ifPresent(envelope -> act(cluster -> receive(cluster, envelope)));
    }

    private void receive(ClusterNode cluster, Envelope envelope) {
      cluster.receive(clock.getAsLong(), envelope);
      String id = envelope.from().id();
      if (envelope.message() instanceof ClusterMessage.Heartbeat beat && cluster.roster().has(id)) {
        host.onMemberAddress(id, new Endpoint(beat.host(), beat.port()));
      }
    }

    @Override
    public void unreachable(NodeName name, String why) {
      if (unreachable.size() >= MAX_UNREACHABLE) {
        unreachable.clear(); // Discovery can return ever new names.
      }
      unreachable.put(name, why);
      act(cluster -> cluster.unreachable(clock.getAsLong(), name, why));
    }
  }

  private final class SupervisorAdapter implements LocalSupervisor {
    @Override
    public Epoch voted() {
      return host.epoch();
    }

    @Override
    public boolean isFailingOver() {
      return host.masters().stream().anyMatch(PrimaryView::isFailingOver);
    }

    @Override
    public int highestQuorum() {
      return host.masters().stream().mapToInt(master -> master.settings().quorum()).max().orElse(1);
    }

    @Override
    public SortedMap<String, String> shared() {
      return installer.applied();
    }

    @Override
    public long startTime() {
      return born;
    }

    @Override
    public String host() {
      return host.address().host();
    }

    @Override
    public int port() {
      return host.address().port();
    }
  }
}
