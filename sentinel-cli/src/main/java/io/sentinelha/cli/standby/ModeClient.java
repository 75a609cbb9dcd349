package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.Instance;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.cli.client.Progress;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.cli.client.SupervisorConnection;
import io.sentinelha.cli.client.SupervisorReply;
import io.sentinelha.quorum.standby.GroupRole.Kind;
import io.sentinelha.quorum.standby.LinkStatus;
import io.sentinelha.resp.RespValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads and changes the role of one group, through its supervisors. */
record ModeClient(SupervisorClient supervisor, String name, Progress progress) {

  static final Duration INTERVAL = Duration.ofMillis(20);

  /** Covers an election that has to be repeated. */
  static final Duration PATIENCE = Duration.ofSeconds(30);

  /** A wait that is over sooner is not worth a line. */
  private static final Duration QUIET = Duration.ofSeconds(1);

  ModeStatus status() {
    return statusAt(supervisor);
  }

  ModeStatus statusAt(SupervisorClient other) {
    return ModeStatus.of(other.request("STANDBY", "STATUS", name).map());
  }

  String writeSafety() {
    return supervisor.group(name).setting("write-safety");
  }

  /** The group's nodes and proxies. A promotion must not fail because this report is late. */
  Optional<GroupStatus> details() {
    try {
      return Optional.of(
          supervisor.status(SupervisorClient.FORECAST_TIMEOUT, Optional.of(name)).onlyGroup());
    } catch (CommandFailedException e) {
      progress.waiting("the nodes and proxies were not checked: " + e.text());
      return Optional.empty();
    }
  }

  /** While a change is unfinished, either role may turn out to be the group's. */
  ModeStatus settled() {
    return await(status ->
        status.isChanging() ? "the role or the master of " + name + " is being changed" : "");
  }

  /**
   * Polls the status.
   *
   * @param obstacle why it is not the wanted one; empty if it is
   */
  ModeStatus await(Function<ModeStatus, String> obstacle) {
    Poll poll = Poll.every(INTERVAL).atMost(PATIENCE);
    while (true) {
      ModeStatus status = status();
      String why = obstacle.apply(status);
      if (why.isEmpty()) {
        return status;
      }
      pause(poll, why);
    }
  }

  /** Waits for the next poll, or fails the command with this reason. */
  void pause(Poll poll, String why) {
    if (poll.elapsed().compareTo(QUIET) > 0) {
      progress.waiting(why);
    }
    if (!poll.awaitNext()) {
      throw new CommandFailedException(why + "; see 'sentinel status " + name + "'");
    }
  }

  /**
   * Waits for a survey of the source that began in the group's present role. An earlier one may not
   * show the stop that preceded a switchover.
   */
  ModeStatus surveyedSince(ModeStatus role) {
    return await(status ->
        status.link().filter(link -> link.source().roleEpoch() < role.epoch()).isPresent()
            ? "the link has not surveyed the source since the last change of the role"
            : "");
  }

  /** What a proxy reports about the source, once it has surveyed it. */
  LinkStatus link() {
    return await(status ->
            status
                .link()
                .map(link -> link.source().problem())
                .map(problem -> problem.isEmpty() ? "" : "the source cannot be used: " + problem)
                .orElse(
                    "no proxy of "
                        + name
                        + " has a link: give them standby-port, and source-sentinels or"
                        + " source-server"))
        .link()
        .orElseThrow();
  }

  /**
   * All supervisors. One that is away or keeps no role would act on the old one, so this fails
   * unless each answers.
   */
  List<SupervisorClient> all() {
    List<SupervisorClient> all = new ArrayList<>(supervisor.peers(name));
    all.add(0, supervisor);
    for (SupervisorClient each : all) {
      try {
        statusAt(each);
      } catch (CommandFailedException e) {
        throw new CommandFailedException(
            e.status(),
            "every supervisor of %s must take part, but %s.%s"
                .formatted(
                    name, e.text(), withoutDeadSupervisors().orElse(" Start or upgrade it")));
      }
    }
    return all;
  }

  /**
   * The commands after which the group no longer waits for supervisors that are down, if any is.
   */
  private Optional<String> withoutDeadSupervisors() {
    List<SupervisorClient> alive = new ArrayList<>(List.of(supervisor));
    List<String> dead = new ArrayList<>();
    for (SupervisorClient peer : supervisor.peers(name)) {
      if (isUnreachable(peer)) {
        dead.add(peer.address());
      } else {
        alive.add(peer);
      }
    }
    if (dead.isEmpty()) {
      return Optional.empty();
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "\nStart %s. If that is impossible, make sure that it stays off, run this with that group's profile, and try again:"
            .formatted(String.join(" or ", dead)));
    if (new Instance(supervisor.request("MASTER", name).map()).quorum() > alive.size()) {
      // With --all, the command would fail for the dead ones.
      alive.forEach(each ->
          lines.add(
              "sentinel set %s quorum %s -h %s".formatted(name, alive.size(), each.address())));
    }
    dead.forEach(address -> lines.add("sentinel remove-supervisor " + name + " " + address));
    return Optional.of(String.join("\n  ", lines));
  }

  private boolean isUnreachable(SupervisorClient peer) {
    try {
      statusAt(peer);
      return false;
    } catch (CommandFailedException e) {
      return e.status() == CommandFailedException.UNREACHABLE;
    }
  }

  /** Waits until each of these supervisors has saved the role. */
  void awaitEverywhere(List<SupervisorClient> all, Kind role) {
    for (SupervisorClient each : all) {
      new ModeClient(each, name, progress)
          .await(s ->
              s.role() == role
                  ? ""
                  : each.address() + " has not saved the role " + role.wireName());
    }
  }

  /**
   * Changes the role, unless the group has changed since this status was read.
   *
   * @return the status afterwards, which has a later epoch if any command has given it a role
   */
  ModeStatus tryChange(ModeStatus from, Kind role) {
    try (SupervisorConnection session = supervisor.open()) {
      SupervisorReply reply =
          session.send(
              List.of(
                  "SENTINEL",
                  "STANDBY",
                  "ROLE",
                  name,
                  role.wireName(),
                  Long.toString(from.version())));
      if (Stream.of("CHANGED", "INPROG", "TILT").noneMatch(reply::isError)) {
        if (reply.isError("NOGOODPRIMARY")) {
          progress.waiting("the master of " + name + " is down");
        } else {
          session.requireSuccess(reply);
        }
      }
    }
    try {
      return settled();
    } catch (CommandFailedException e) {
      // The supervisors go on without this command.
      throw new CommandFailedException(
          CommandFailedException.IN_DOUBT,
          "the change to the role %s may still take effect: %s"
              .formatted(role.wireName(), e.text()));
    }
  }

  /**
   * Repeats the change until it succeeds, or another command has changed the role.
   *
   * @return the status afterwards, whose role the caller must check
   */
  ModeStatus change(ModeStatus from, Kind role) {
    Poll poll = Poll.every(Duration.ofMillis(250)).atMost(PATIENCE);
    ModeStatus status = tryChange(from, role);
    while (status.epoch() == from.epoch()) {
      if (!poll.awaitNext()) {
        throw new CommandFailedException(
            CommandFailedException.IN_DOUBT,
            "no majority of the supervisors has confirmed the role %s.%s"
                .formatted(
                    role.wireName(),
                    withoutDeadSupervisors()
                        .orElse(" See 'sentinel status " + name + "', and run the command again")));
      }
      status = tryChange(status, role);
    }
    return status;
  }

  /** Has the proxies hold their clients; 0 releases them. Returns whether they have drained. */
  boolean hold(Duration duration) {
    try (SupervisorConnection session = supervisor.open()) {
      List<String> hold =
          List.of("SENTINEL", "STANDBY", "HOLD", name, Long.toString(duration.toMillis()));
      SupervisorReply reply = session.send(hold);
      if (reply.isError("NOPERM")) {
        session.requireSuccess(reply);
      }
      return reply.value() instanceof RespValue.Int drained && drained.value() == 1;
    }
  }

  /** Waits until a primary's master has left the link, and returns its address. */
  String awaitMaster() {
    return await(s -> s.followsLink() || s.isChanging() ? s.head() + " is not a master yet" : "")
        .head();
  }
}
