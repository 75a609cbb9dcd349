package io.sentinelha.cli.control;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.Prechecks;
import io.sentinelha.cli.client.ReportedFinding;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.cli.client.SupervisorConnection;
import io.sentinelha.cli.client.SupervisorReply;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.switchover.Candidate;
import io.sentinelha.core.engine.switchover.Objection;
import io.sentinelha.core.engine.switchover.SwitchoverFacts;
import io.sentinelha.core.status.Precheck;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.health.SwitchoverObjections;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * The facts for a switchover's plan, from replies that every release of the supervisor gives.
 *
 * @param checks the reply to SENTINEL PRECHECK
 * @param eligible the replicas that SENTINEL WHATIF does not exclude
 */
record SwitchoverSurvey(GroupStatus group, List<Precheck.Item> checks, Set<Endpoint> eligible) {

  /** Asks the supervisor for what its status of the group lacks. */
  static SwitchoverSurvey take(
      SupervisorClient supervisor, GroupStatus group, Function<JsonNode, Remedy> remedies) {
    List<Precheck.Item> checks;
    try (SupervisorConnection session = supervisor.open()) {
      checks = new Prechecks(session, remedies).fetch(group.name());
    }
    return new SwitchoverSurvey(group, checks, eligible(supervisor, group.name()));
  }

  private static Set<Endpoint> eligible(SupervisorClient supervisor, String name) {
    SupervisorReply forecast;
    try {
      forecast = supervisor.request(SupervisorClient.FORECAST_TIMEOUT, List.of("WHATIF", name));
    } catch (CommandFailedException e) {
      return Set.of(); // The supervisor then chooses, so every replica must pass the checks.
    }
    Set<Endpoint> eligible = new HashSet<>();
    if (SupervisorReply.pairs(forecast.items()).get("replicas") instanceof List<?> replicas) {
      for (Object replica : replicas) {
        Map<String, Object> fields = SupervisorReply.pairs((List<?>) replica);
        if (!"excluded".equals(fields.get("verdict"))) {
          int port = Integer.parseInt(String.valueOf(fields.get("port")));
          eligible.add(new Endpoint(String.valueOf(fields.get("ip")), port));
        }
      }
    }
    return Collections.unmodifiableSet(eligible);
  }

  /** Returns the facts, with each remedy rewritten to work from this machine. */
  SwitchoverFacts facts(Function<JsonNode, Remedy> remedies) {
    List<Objection> unconfirmed = ofReplicas(remedies);
    List<Candidate> replicas = new ArrayList<>();
    Optional<String> preferredZone = Optional.empty();
    for (GroupStatus.Node node : group.nodes()) {
      if (!node.address().equals(group.address())) {
        replicas.add(candidate(node, unconfirmed));
      } else if (!group.setting("zone-policy").equals("none")) {
        preferredZone = Optional.of(node.zone());
      }
    }
    List<Objection> objections = new ArrayList<>();
    checks.forEach(item -> SwitchoverObjections.ofCheck(item).ifPresent(objections::add));
    objections.addAll(unconfirmed);
    return new SwitchoverFacts(address(group.address()), preferredZone, replicas, objections);
  }

  private Candidate candidate(GroupStatus.Node node, List<Objection> unconfirmed) {
    Endpoint at = address(node.address());
    return new Candidate(
        at,
        node.zone(),
        node.priority(),
        -node.lagBytes().orElse(Long.MAX_VALUE),
        node.isLinked(),
        node.isLinked() && eligible.contains(at),
        node.isLinked() && unconfirmed.stream().noneMatch(o -> o.node().equals(Optional.of(at))),
        false); // The checks object to a replica that lacks memory.
  }

  private List<Objection> ofReplicas(Function<JsonNode, Remedy> remedies) {
    List<Objection> found = new ArrayList<>();
    for (ReportedFinding finding : group.findings()) {
      Endpoint.parse(finding.subject())
          .flatMap(replica ->
              SwitchoverObjections.ofReplica(
                  finding.code(),
                  replica,
                  finding.json().path("text").asString(""),
                  remedies.apply(finding.json()).toString()))
          .ifPresent(found::add);
    }
    return found;
  }

  private static Endpoint address(String text) {
    return Endpoint.parse(text).orElse(Endpoint.NOWHERE);
  }
}
