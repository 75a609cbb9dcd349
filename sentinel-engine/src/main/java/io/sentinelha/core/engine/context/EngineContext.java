package io.sentinelha.core.engine.context;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Electorate;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The state that all parts of an engine share: the supervisor's identity and epoch, the current
 * time, and the effects of the current step.
 */
public final class EngineContext {

  /** The error for a command that took effect but could not be saved. */
  public static final String NOT_SAVED =
      "ERR Failed to save config file. The change is in effect until a restart and saving is tried"
          + " again every second; see the log for the reason";

  public final String myId;
  public final int listenPort;

  /** It belongs to the caller, so a checkpoint omits it. */
  public transient RandomGenerator random;

  public final PeriodSettings tuning = new PeriodSettings();
  public final Durability durability;
  public final TimerQueue timers = new TimerQueue();
  public final TiltDetector tilt = new TiltDetector();
  public final EventLoopLag loopLag = new EventLoopLag();
  public final MassFailureThrottle throttle = new MassFailureThrottle();
  public final HostNameCache names;

  public DurableState.Identity identity;
  public Epoch currentEpoch;
  public long now;

  /** The highest epoch known to have been started for an election, by any supervisor. */
  public Epoch electionEpoch = Epoch.ZERO;

  /** Empty without a cluster. */
  public Optional<Electorate> electorate = Optional.empty();

  /** Every address that this supervisor has announced in a hello. */
  public final Set<Endpoint> ownAddresses = new LinkedHashSet<>();

  /** Other supervisors that have sent a hello with this supervisor's id. */
  public final Set<Endpoint> duplicateIdPeers = new LinkedHashSet<>();

  public boolean crashAfterElection;
  public boolean crashAfterPromotion;

  private List<Effect> out = new ArrayList<>();
  private long nextDeadline;
  private long addressVersion;
  private long lastLink;
  private long lastMaster;

  public EngineContext(DurableState loaded, int listenPort, RandomGenerator random) {
    this.myId = loaded.myId();
    this.identity = loaded.identity();
    this.currentEpoch = loaded.currentEpoch();
    this.listenPort = listenPort;
    this.random = random;
    this.durability = new Durability(loaded);
    this.names = new HostNameCache(loaded.addresses());
  }

  /** The form of an address that clients and peers are given, by announce-hostnames. */
  public Endpoint announced(Endpoint address) {
    return identity.announcesNames() ? address : names.resolve(address);
  }

  /**
   * Whether a host is an address or a resolved name. Otherwise starts a lookup; the message that
   * contained the name is periodic and will arrive again.
   *
   * @param master the name of the master concerned; empty if unknown
   */
  public boolean resolveIfNeeded(String host, String master) {
    if (names.isResolved(host)) {
      return true;
    }
    lookUp(host, master);
    return false;
  }

  /** Starts a lookup, unless one is pending. */
  public void lookUp(String host, String master) {
    if (identity.resolvesNames() && names.addPending(host, master)) {
      emit(new Effect.LookUp(host));
    }
  }

  /** Whether the vote and down report of the supervisor with this id count. */
  public boolean isVoter(String id) {
    return electorate.map(e -> e.counts(id)).orElse(true);
  }

  /** Whether this supervisor may lead a failover now. */
  public boolean mayLead() {
    return isVoter(myId) && !electorate.map(Electorate::isChanging).orElse(false);
  }

  /** Runs the rules of each master and peer whose timer has fired, and sets the timer again. */
  public void runTimers(Consumer<TimerQueue.Schedulable> rules) {
    timers.run(
        now,
        scheduled -> {
          nextDeadline = Long.MAX_VALUE;
          rules.accept(scheduled);
          return nextDeadline;
        });
  }

  /**
   * Whether a time has come; if not, the rules that are running now run again then. {@link
   * EngineTime#NEVER} is always due.
   */
  public boolean isDue(long moment) {
    if (now < moment) {
      wakeAt(moment);
    }
    return now >= moment;
  }

  /** Makes the rules that are running now run again by this time. */
  public void wakeAt(long moment) {
    nextDeadline = Math.min(nextDeadline, moment);
  }

  public LinkId newLink() {
    return new LinkId(++lastLink);
  }

  public long newMasterId() {
    return ++lastMaster;
  }

  public void emit(Effect effect) {
    out.add(effect);
  }

  public void announce(Notice notice) {
    out.add(new Effect.Announce(notice));
  }

  public void answer(long requestId, EngineReply reply) {
    out.add(new Effect.Answer(requestId, reply));
  }

  public void refuse(long requestId, String error) {
    answer(requestId, new EngineReply.Refused(error));
  }

  /** Replies OK once this step's changes are saved, or with an error if the save fails. */
  public void answerWhenSaved(long requestId) {
    answerWhenSaved(requestId, EngineReply.OK);
  }

  public void answerWhenSaved(long requestId, EngineReply reply) {
    durability.whenSaved(
        durability.request(),
        new Effect.Answer(requestId, reply),
        new Effect.Answer(requestId, new EngineReply.Refused(NOT_SAVED)));
  }

  /** Invalidates the index of masters by address. */
  public void addressesChanged() {
    addressVersion++;
  }

  public long addressVersion() {
    return addressVersion;
  }

  /** Returns and clears the effects collected so far. */
  public List<Effect> drain() {
    if (out.isEmpty()) {
      return List.of(); // Most steps have no effects.
    }
    List<Effect> effects = out;
    out = new ArrayList<>();
    return effects.stream().anyMatch(EngineContext::callsScript) ? withScripts(effects) : effects;
  }

  private static boolean callsScript(Effect effect) {
    return effect instanceof Effect.Announce a && a.notice().script().isPresent();
  }

  private List<Effect> withScripts(List<Effect> effects) {
    List<Effect> all = new ArrayList<>();
    for (Effect effect : effects) {
      all.add(effect);
      if (effect instanceof Effect.Announce a) {
        Notice notice = a.notice();
        notice.script().ifPresent(s -> all.add(script(s, notice.event(), notice.details())));
      }
    }
    return all;
  }

  /** The effect that runs an operator's script. */
  public Effect.RunScript script(String path, String... arguments) {
    List<String> words = new ArrayList<>(List.of(path));
    words.addAll(List.of(arguments));
    return new Effect.RunScript(
        words,
        tuning.of(TunablePeriod.SCRIPT_MAX_RUNTIME),
        tuning.of(TunablePeriod.SCRIPT_RETRY_DELAY));
  }

  public List<Effect> pending() {
    return out;
  }

  /** Raises the current epoch and schedules a save. */
  public void adopt(Epoch epoch) {
    currentEpoch = epoch;
    durability.change();
  }
}
