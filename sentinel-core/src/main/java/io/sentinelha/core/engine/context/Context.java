package io.sentinelha.core.engine.context;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Electorate;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.Period;
import io.sentinelha.core.engine.Reply;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * The state that all parts of an engine share: the supervisor's identity and epoch, the current
 * time, and the effects of the current step.
 */
public final class Context {

  /** The error for a command that took effect but could not be saved. */
  public static final String NOT_SAVED =
      "ERR Failed to save config file. The change is in effect until a restart and saving is tried"
          + " again every second; see the log for the reason";

  public final String myId;
  public final int listenPort;
  public final RandomGenerator random;
  public final Tuning tuning = new Tuning();
  public final Durability durability;
  public final Timers timers = new Timers();
  public final Tilt tilt = new Tilt();
  public final EventLoopLag loopLag = new EventLoopLag();
  public final MassFailureThrottle throttle = new MassFailureThrottle();
  public final Names names;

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
  public final Set<Endpoint> namesakes = new LinkedHashSet<>();

  public boolean crashAfterElection;
  public boolean crashAfterPromotion;

  private List<Effect> out = new ArrayList<>();
  private long addressVersion;
  private long lastLink;
  private long lastPrimary;

  public Context(DurableState loaded, int listenPort, RandomGenerator random) {
    this.myId = loaded.myId();
    this.identity = loaded.identity();
    this.currentEpoch = loaded.currentEpoch();
    this.listenPort = listenPort;
    this.random = random;
    this.durability = new Durability(loaded);
    this.names = new Names(loaded.addresses());
  }

  /** The form of an address that clients and peers are given, by announce-hostnames. */
  public Endpoint spoken(Endpoint address) {
    return identity.announcesNames() ? address : names.place(address);
  }

  /**
   * Whether a host is an address or a resolved name. Otherwise starts a lookup; the message that
   * contained the name is periodic and will arrive again.
   *
   * @param primary the name of the master concerned; empty if unknown
   */
  public boolean isClear(String host, String primary) {
    if (names.isClear(host)) {
      return true;
    }
    lookUp(host, primary);
    return false;
  }

  /** Starts a lookup, unless one is pending. */
  public void lookUp(String host, String primary) {
    if (identity.resolvesNames() && names.want(host, primary)) {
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

  public LinkId newLink() {
    return new LinkId(++lastLink);
  }

  public long newPrimaryId() {
    return ++lastPrimary;
  }

  public void emit(Effect effect) {
    out.add(effect);
  }

  public void emitAll(List<Effect> effects) {
    out.addAll(effects);
  }

  public void announce(Notice notice) {
    out.add(new Effect.Announce(notice));
  }

  public void answer(long requestId, Reply reply) {
    out.add(new Effect.Answer(requestId, reply));
  }

  /** Replies OK once this step's changes are saved, or with an error if the save fails. */
  public void answerWhenSafe(long requestId) {
    answerWhenSafe(requestId, Reply.OK);
  }

  public void answerWhenSafe(long requestId, Reply reply) {
    durability.whenSafe(
        durability.change(),
        new Effect.Answer(requestId, reply),
        new Effect.Answer(requestId, new Reply.Refused(NOT_SAVED)));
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
    return effects.stream().anyMatch(Context::callsScript) ? withScripts(effects) : effects;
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
        words, tuning.of(Period.SCRIPT_MAX_RUNTIME), tuning.of(Period.SCRIPT_RETRY_DELAY));
  }

  public List<Effect> pending() {
    return out;
  }

  public void pass(Archive archive) {
    now = archive.number(now);
    identity = archive.value(DurableState.Identity.class, identity);
    currentEpoch = archive.value(Epoch.class, currentEpoch);
    electionEpoch = archive.value(Epoch.class, electionEpoch);
    crashAfterElection = archive.flag(crashAfterElection);
    crashAfterPromotion = archive.flag(crashAfterPromotion);
    addressVersion = archive.number(addressVersion);
    lastLink = archive.number(lastLink);
    lastPrimary = archive.number(lastPrimary);
    tuning.pass(archive);
    timers.pass(archive);
    tilt.pass(archive);
    loopLag.pass(archive);
    throttle.pass(archive);
    names.pass(archive);
    ownAddresses.addAll(archive.list(Endpoint.class, List.copyOf(ownAddresses)));
    namesakes.addAll(archive.list(Endpoint.class, List.copyOf(namesakes)));
    electorate = archive.list(Electorate.class, electorate.stream().toList()).stream().findFirst();
    durability.pass(archive);
  }

  /** Raises the current epoch and schedules a save. */
  public void adopt(Epoch epoch) {
    currentEpoch = epoch;
    durability.change();
  }
}
