package io.sentinelha.core.sim.check;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.HelloMessage;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.sim.InvariantViolation;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulatedSupervisor;
import io.sentinelha.core.sim.SimulationObserver;
import io.sentinelha.core.sim.SimulationRun;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Checks the durability of votes and epochs: a supervisor votes once per epoch, persists state
 * before it announces it, and never lowers a persisted epoch.
 */
public final class EpochDurabilityChecker implements SimulationObserver {

  private record Vote(int voter, String group, long epoch) {}

  private record Candidate(String id, String group, long epoch) {}

  private record Address(String group, Endpoint at) {}

  private record Subject(int member, String group) {}

  private final SimulationRun world;
  private final Map<Vote, String> votes = new HashMap<>();
  private final Map<Candidate, Long> voters = new HashMap<>();
  private final Map<Integer, String> lastHello = new HashMap<>();
  private final Set<Address> addressesOnDisk = new HashSet<>();

  public EpochDurabilityChecker(SimulationRun world) {
    this.world = world;
    for (SimulatedSentinel member : world.members()) {
      for (String group : world.groups()) {
        addressesOnDisk.add(new Address(group, member.persistedState(group).address()));
      }
    }
  }

  /** The number of supervisors seen voting for a candidate. */
  int votesFor(SimulatedSentinel candidate, String group, long epoch) {
    return Long.bitCount(voters.getOrDefault(new Candidate(candidate.runId(), group, epoch), 0L));
  }

  @Override
  public void answered(
      SimulatedSentinel who, LinkRequest.IsDown question, EngineReply.DownState answer) {
    if (!answer.leader().equals("*")) {
      world
          .server(question.address())
          .ifPresent(node -> votes(who, node, answer.leader(), answer.leaderEpoch()));
    }
  }

  @Override
  public void asked(SimulatedSentinel who, LinkRequest.IsDown question) {
    SimulatedDataServer node = world.server(question.address()).orElseThrow();
    SimulatedSentinel.PersistedElectionState kept = who.persistedState(node.group);
    require(
        question.epoch() <= kept.currentEpoch(),
        "an epoch is on disk before it is spoken",
        () ->
            who + " asks in epoch " + question.epoch() + ", but has saved  " + kept.currentEpoch());
    question.candidate().ifPresent(id -> votes(who, node, id, question.epoch()));
  }

  private void votes(
      SimulatedSentinel who, SimulatedDataServer node, String candidate, long epoch) {
    String group = node.group;
    SimulatedSentinel.PersistedElectionState kept = who.persistedState(group);
    String earlier = votes.putIfAbsent(new Vote(who.index, group, epoch), candidate);
    require(
        earlier == null || earlier.equals(candidate),
        "no vote is given twice",
        () -> who + " voted for " + earlier + " and " + candidate + " in epoch " + epoch);
    require(
        epoch <= kept.leaderEpoch() && epoch <= kept.currentEpoch(),
        "a vote is on disk before it is spoken",
        () -> who + " announces its vote in epoch " + epoch + ", but has saved  " + kept);
    voters.merge(new Candidate(candidate, group, epoch), 1L << who.index, (a, b) -> a | b);
  }

  @Override
  public void helloSent(SimulatedSentinel who, LinkRequest.Hello hello) {
    if (Objects.equals(lastHello.put(who.index, hello.payload()), hello.payload())) {
      return;
    }
    // A signature follows a space.
    HelloMessage parsed = HelloMessage.parse(hello.payload().split(" ", 2)[0]).orElseThrow();
    SimulatedSentinel.PersistedElectionState kept = who.persistedState(parsed.masterName());
    require(
        parsed.currentEpoch() <= kept.currentEpoch() && parsed.configEpoch() <= kept.configEpoch(),
        "an epoch is on disk before it is spoken",
        () -> who + " sends hello " + hello.payload() + ", but has saved  " + kept);
    require(
        parsed.configEpoch() < kept.configEpoch() || parsed.master().equals(kept.address()),
        "an address is on disk before it is spoken",
        () -> who + " sends hello " + hello.payload() + ", but has saved  " + kept);
  }

  /** The leader must save a new address first. Followers may repeat it before they save it. */
  @Override
  public void clientDirected(SimulatedSentinel who, String group, Endpoint to) {
    require(
        addressesOnDisk.contains(new Address(group, to)),
        "clients are sent only where a disk says",
        () -> who + " sends a client to " + to + ", which no supervisor has saved");
  }

  @Override
  public void saved(SimulatedSentinel who, DurableState before, DurableState after) {
    after.primaries().forEach(p -> addressesOnDisk.add(new Address(p.name(), p.address())));
    require(
        !before.currentEpoch().isAfter(after.currentEpoch()),
        "the current epoch never falls",
        () -> who + ": from " + before.currentEpoch() + " to " + after.currentEpoch());
    for (int i = 0; i < Math.min(before.primaries().size(), after.primaries().size()); i++) {
      DurableState.Primary was = before.primaries().get(i);
      DurableState.Primary is = after.primaries().get(i);
      require(
          !was.configEpoch().isAfter(is.configEpoch()),
          "a configuration's epoch never falls",
          () -> who + ": " + was.name() + " from " + was.configEpoch() + " to " + is.configEpoch());
      require(
          !was.leaderEpoch().isAfter(is.leaderEpoch()),
          "a vote is never forgotten",
          () -> who + ": " + was.name() + " from " + was.leaderEpoch() + " to " + is.leaderEpoch());
    }
  }

  // Configuration epochs only increase.

  private final Map<Subject, Long> wanted = new HashMap<>();
  private final Map<Subject, Long> updating = new HashMap<>();

  @Override
  public void started(SimulatedSentinel who, DurableState loaded) {
    if (who instanceof SimulatedSupervisor supervisor) {
      require(
          !loaded.currentEpoch().isAfter(supervisor.view().currentEpoch()),
          "the current epoch never falls",
          () -> who + " starts without the epoch " + loaded.currentEpoch() + " that it had saved");
    }
    loaded
        .primaries()
        .forEach(p -> wanted.put(new Subject(who.index, p.name()), p.configEpoch().value()));
  }

  @Override
  public void announced(SimulatedSentinel who, Notice notice) {
    if (notice.event().equals("+config-update-from")) {
      Subject subject = new Subject(who.index, EventPayloads.group(notice));
      updating.put(subject, wanted.getOrDefault(subject, 0L));
    }
  }

  @Override
  public void saveRequested(SimulatedSentinel who, DurableState state) {
    for (DurableState.Primary p : state.primaries()) {
      Subject subject = new Subject(who.index, p.name());
      wanted.put(subject, p.configEpoch().value());
      Long from = updating.isEmpty() ? null : updating.remove(subject);
      require(
          from == null || p.configEpoch().value() > from,
          "only a newer configuration is followed",
          () -> who + " moved " + p.name() + " to " + p.address() + " in epoch " + from + " again");
    }
  }

  private void require(boolean holds, String rule, Supplier<String> how) {
    if (!holds) {
      throw new InvariantViolation(world, rule, how.get());
    }
  }
}
