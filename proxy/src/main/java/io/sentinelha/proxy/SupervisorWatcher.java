package io.sentinelha.proxy;

import static io.sentinelha.resp.client.RespClient.text;

import io.sentinelha.proxy.SubscriberProgress.Milestones;
import io.sentinelha.proxy.link.StandbyLink;
import io.sentinelha.proxy.net.AdminConnection;
import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.proxy.routing.RuleAnswer;
import io.sentinelha.proxy.routing.RuleAnswer.Kind;
import io.sentinelha.proxy.routing.SupervisorReport;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.lines.ConfigTokens;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Registers the proxy with one supervisor and asks it about one master. Every report carries the
 * whole state in both directions, and events only trigger a report, so a lost event costs only
 * time.
 */
final class SupervisorWatcher implements AdminConnection.Listener {
  private static final long REPORT_MILLIS = 1_000;
  private static final long REPORT_IN_SWITCH_MILLIS = 100;
  private static final long RETRY_MILLIS = 500;
  private static final long TIMEOUT_MILLIS = 3_000;
  private static final List<String> EVENTS =
      List.of(
          "+switch-master",
          "+promoted-slave",
          "+proxy-prepare",
          "+proxy-hold",
          "+proxy-move",
          "+proxy-resume",
          "-proxy-hold",
          "+group-role");

  private final ProxyResources resources;
  private final MasterService service;
  private final HostPort address;
  private final String name;
  private final RepeatedWarning unusable = new RepeatedWarning();
  private final RepeatedWarning restricted = new RepeatedWarning();
  private @Nullable AdminConnection connection;
  private String id = "";
  private boolean registers;
  private boolean asking;
  private boolean askAgain;

  /** The latest ticket of a barrier's connection when the current question was sent. */
  private long ticket;

  private long dueAt;
  private long peersDueAt;
  private long switchExpectedUntil;
  private long reportedHold;
  private Optional<Milestones> reportedMilestones = Optional.empty();

  SupervisorWatcher(ProxyResources resources, MasterService service, HostPort address) {
    this.resources = resources;
    this.service = service;
    this.address = address;
    this.name = ConfigTokens.toBytes(service.section.name);
  }

  void tick(long now) {
    if (connection != null) {
      connection.checkTimeout(TIMEOUT_MILLIS);
    }
    if (now >= dueAt && connection == null) {
      connection = new AdminConnection(resources, resources.control, this);
      connection.open(address);
    } else if (now >= dueAt && !asking) {
      ask();
    }
  }

  @Override
  public void onOpened(InetSocketAddress remote) {
    if (connection != null) {
      service.offer.onSupervisorConnected(address, remote.getAddress(), connection.localHost());
    }
    List<String> hello = new ArrayList<>(List.of("HELLO", "3"));
    hello.addAll(service.section.supervisorLogin());
    registers = true;
    asking = true;
    call(hello, reply -> onHello(reply, remote));
  }

  private void onHello(RespValue reply, InetSocketAddress remote) {
    if (reply instanceof RespValue.ErrorReply error) {
      giveUp(error.code() + " in reply to HELLO 3: check sentinel-user and sentinel-pass");
      return;
    }
    call(List.of("SENTINEL", "MYID"), myId -> onId(myId, remote));
    askForPeers(); // The first report must not count as a majority of too small a group.
    EVENTS.forEach(event -> call(List.of("SUBSCRIBE", event), this::warnIfRefused));
    asking = false;
    ask();
  }

  /** Without permission for MYID, the resolved address is the best identity. */
  private void onId(RespValue reply, InetSocketAddress remote) {
    id =
        reply instanceof RespValue.ErrorReply
            ? remote.getAddress().getHostAddress() + ":" + remote.getPort()
            : text(reply);
    service.onSupervisorIdentified(address, id);
  }

  /** Any of the master's other supervisors may lead the next switchover. */
  private void askForPeers() {
    call(
        List.of("SENTINEL", "SENTINELS", name),
        reply -> {
          if (!(reply instanceof RespValue.ErrorReply)) {
            service.onPeersListed(address, id, SupervisorReplies.addresses(reply));
          }
        });
  }

  private void warnIfRefused(RespValue reply) {
    if (reply instanceof RespValue.ErrorReply error && error.code().equals("NOPERM")) {
      restricted.warn(
          "Clients may notice switchovers: supervisor {} refuses the proxy's user: {}",
          address,
          error.message());
    }
  }

  @Override
  public void onPush(List<RespValue> items) {
    if (items.size() == 3 && text(items.get(2)).contains(service.section.name + " ")) {
      // A promotion is published before it is saved, and only then is it in the reports.
      switchExpectedUntil = resources.nowMillis() + REPORT_MILLIS;
      ask();
    }
  }

  /** Reports at once if the supervisor may be waiting for it. */
  void reportProgress() {
    long hold = service.quietUnder(address);
    Optional<Milestones> milestones = service.subscribers.milestones();
    if ((hold != reportedHold && hold != 0) || !milestones.equals(reportedMilestones)) {
      ask();
    }
    reportedHold = hold;
    reportedMilestones = milestones;
  }

  void ask() {
    if (connection == null || !connection.isOpen()) {
      return;
    }
    askAgain = asking;
    if (asking) {
      return;
    }
    asking = true;
    ticket = service.rules.latestTicket();
    if (registers) {
      reportAhead("HEALTH", service.health());
      service
          .subscribers
          .milestones()
          .ifPresent(reached -> reportAhead("PROGRESS", service.subscribers.report(reached)));
      List<String> report = new ArrayList<>(List.of("SENTINEL", "PROXY", "REPORT", name));
      report.addAll(service.reportFor(address, connection.localHost()));
      long askedAt = resources.nowMillis();
      call(report, reply -> onReport(reply, askedAt));
    } else {
      askWithoutRegistering(Optional.of(Kind.NO_REPLICA_SET));
    }
  }

  /** It precedes the registration, which is thus never without it. */
  private void reportAhead(String subject, List<String> arguments) {
    List<String> report =
        new ArrayList<>(List.of("SENTINEL", "PROXY", subject, name, resources.id));
    report.addAll(arguments);
    if (connection != null) {
      connection.write(report, reply -> {});
    }
  }

  private void onReport(RespValue reply, long askedAt) {
    if (reply instanceof RespValue.ErrorReply) {
      warnIfRefused(reply);
      // An unknown subcommand stays unknown; any other refusal is tried again.
      registers = !text(reply).matches("(?is)ERR unknown .*");
      askWithoutRegistering(
          Optional.of(registers ? Kind.REFUSED : Kind.NO_REPLICA_SET)
              .filter(any -> !text(reply).startsWith("TRYAGAIN")));
    } else {
      service.link.ifPresent(link -> link.onBriefing(address, SupervisorReplies.briefing(reply)));
      deliver(
          () -> SupervisorReplies.report(reply).agedBy(resources.nowMillis() - askedAt),
          () ->
              SupervisorReplies.rule(reply)
                  .or(() -> Optional.of(withoutRule(Kind.NO_REPLICA_SET))));
    }
  }

  private RuleAnswer withoutRule(Kind kind) {
    return RuleAnswer.without(id, service.knownSupervisors(), kind);
  }

  /**
   * @param kind why the supervisor gives no rule; empty if it only holds the group back for now
   */
  private void askWithoutRegistering(Optional<Kind> kind) {
    List<RespValue> replies = new ArrayList<>();
    call(List.of("SENTINEL", "MASTER", name), replies::add);
    call(List.of("SENTINEL", "GET-MASTER-ADDR-BY-NAME", name), replies::add);
    call(
        List.of("SENTINEL", "REPLICAS", name),
        last ->
            deliver(
                () -> SupervisorReplies.report(replies.get(0), replies.get(1), last),
                () ->
                    kind.map(given ->
                            SupervisorReplies.needsProxy(replies.get(0)) ? Kind.UNREADABLE : given)
                        .map(this::withoutRule)));
  }

  private void deliver(
      Supplier<SupervisorReport> parser, Supplier<Optional<RuleAnswer>> ruleParser) {
    SupervisorReport report;
    Optional<RuleAnswer> rule;
    try {
      report = parser.get();
      rule = ruleParser.get();
    } catch (IllegalArgumentException e) {
      giveUp(String.valueOf(e.getMessage()));
      return;
    }
    rule.ifPresent(answer -> service.rules.onAnswer(address, ticket, answer, report));
    long now = resources.nowMillis();
    boolean isInSwitch =
        report.holdId() != 0 || report.target().isPresent() || now < switchExpectedUntil;
    dueAt =
        now + (isInSwitch || service.rules.isAwaited() ? REPORT_IN_SWITCH_MILLIS : REPORT_MILLIS);
    if (now >= peersDueAt) {
      peersDueAt = now + REPORT_MILLIS;
      askForPeers();
      service.link.filter(any -> registers).ifPresent(this::reportLink);
      if (service.section.holdTimeout.isDefault() || service.section.serverTimeout.isDefault()) {
        call(List.of("SENTINEL", "MASTER", name), this::onMasterSettings);
      }
    }
    service.update(router -> router.onSupervisor(address, report));
    asking = false;
    if (askAgain) {
      ask();
    }
  }

  private void reportLink(StandbyLink link) {
    List<String> report = new ArrayList<>(List.of("SENTINEL", "PROXY", "LINK", name, resources.id));
    link.report()
        .forEach((field, value) -> report.addAll(List.of(field, value.replaceAll("[^ -~]", "?"))));
    call(report, reply -> {});
  }

  private void onMasterSettings(RespValue reply) {
    warnIfRefused(reply);
    SupervisorReplies.downAfterMillis(reply)
        .ifPresent(millis -> service.update(router -> router.onDownAfter(address, millis)));
  }

  private void call(List<String> args, Consumer<RespValue> then) {
    if (connection != null) {
      connection.call(args, then);
    }
  }

  private void giveUp(String reason) {
    if (connection != null) {
      connection.fail(reason);
    }
  }

  @Override
  public void onClosed(String reason) {
    unusable.warn("Cannot ask supervisor {} about {}: {}", address, service.section.name, reason);
    connection = null;
    asking = false;
    dueAt = resources.nowMillis() + RETRY_MILLIS;
    service.onSupervisorLost(address);
  }

  /** Deregisters, so that the next switchover does not wait for this proxy. */
  void close() {
    if (connection != null) {
      if (registers) {
        call(List.of("SENTINEL", "PROXY", "LEAVE", name, resources.id), reply -> {});
      }
      connection.close();
    }
  }
}
