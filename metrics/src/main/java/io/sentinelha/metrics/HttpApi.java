package io.sentinelha.metrics;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.Controls;
import io.sentinelha.core.status.Overview;
import io.sentinelha.core.status.health.RoleChecks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The HTTP API: routes that report a supervisor's state, and routes that control failovers. */
public record HttpApi(Overview overview, Controls controls, HttpAuthorizer access) {

  private static final long SWITCHOVER_MILLIS = 10_000;

  /** Shorter than the connection's response timeout. */
  private static final long MAX_SWITCHOVER_MILLIS = 25_000;

  private static final long PAUSE_SECONDS = 300;
  private static final long MAX_PAUSE_SECONDS = 86_400;
  private static final int HISTORY = 20;
  private static final int MAX_HISTORY = 1_000;
  private static final Set<String> ACTIONS = Set.of("switchover", "failover", "pause", "resume");

  /** The parameters of the routes below a master; the other routes take none. */
  private static final Map<String, List<String>> PARAMETERS =
      Map.of(
          "switchover", List.of("to", "timeout", "check"),
          "pause", List.of("seconds"),
          "primary", List.of("node"),
          "master", List.of("node"),
          "replica", List.of("node", "lag"),
          "history", List.of("count", "all"),
          "explain", List.of("failover"));

  private static final Pattern ADDRESS = Pattern.compile("\\[?([\\w.:-]+?)]?:([1-9]\\d{0,4})");
  private static final EndpointResponse NO_SUCH_MASTER =
      EndpointResponse.text(404, "no master with that name is monitored; see /status\n");

  /**
   * Ready once every master has replied to INFO or is marked as down. A lost quorum does not
   * matter, because clients still need the master's address.
   */
  EndpointResponse readiness() {
    long unknown =
        overview.view().primaries().values().stream()
            .filter(p -> p.node().info().receivedAt() < 0 && !p.node().isDown())
            .count();
    return unknown == 0
        ? EndpointResponse.text(200, "ready\n")
        : EndpointResponse.text(503, "masters without an INFO reply yet: " + unknown + "\n");
  }

  CompletableFuture<EndpointResponse> status(EndpointRequest request) {
    return access.authorizeRead(
        request, () -> overview.status(Optional.empty()).thenApply(this::statusResponse));
  }

  /** The header keeps the page from offering commands that no token could authorize. */
  private EndpointResponse statusResponse(String document) {
    EndpointResponse json = EndpointResponse.json(document);
    return new EndpointResponse(
        json.status(),
        json.type(),
        json.text(),
        Map.of("sentinel-takes-commands", access.allowsChanges() ? "yes" : "no"));
  }

  CompletableFuture<EndpointResponse> history(EndpointRequest request) {
    request.allowOnly(List.of("count", "all"));
    int count = count(request);
    return access.authorizeRead(
        request,
        () -> list("FailoverList", overview.history(count, isOn(request, "all"))).completed());
  }

  CompletableFuture<EndpointResponse> events(EndpointRequest request) {
    return access.authorizeRead(request, EndpointResponse.EVENTS::completed);
  }

  /** Answers {@code /masters/NAME/WHAT}. */
  CompletableFuture<EndpointResponse> master(EndpointRequest request, String name, String what) {
    boolean isAction = ACTIONS.contains(what);
    if (isAction ? !request.method().equals("POST") : !request.isRead()) {
      return (isAction ? EndpointResponse.methodNotAllowed("POST") : EndpointResponse.ONLY_READS)
          .completed();
    }
    PrimaryView master = overview.view().primaries().get(name);
    if (master == null) {
      return NO_SUCH_MASTER.completed();
    }
    request.allowOnly(PARAMETERS.getOrDefault(what, List.of()));
    if (isAction) {
      return access.authorizeChange(
          request,
          () -> perform(request, name, what).thenApply(refusal -> verdict(refusal, 409, "ok")));
    }
    return switch (what) {
      case "primary", "master" ->
          verdict(RoleChecks.whyNotMaster(master, node(request)), 503, "master").completed();
      case "replica" -> {
        overview.refresh(name);
        OptionalLong lag = request.number("lag", 0, Long.MAX_VALUE);
        yield verdict(RoleChecks.whyNotReplica(master, node(request), lag), 503, "replica")
            .completed();
      }
      default -> access.authorizeRead(request, () -> document(request, name, what));
    };
  }

  private CompletableFuture<EndpointResponse> document(
      EndpointRequest request, String name, String what) {
    return switch (what) {
      case "status" -> overview.status(Optional.of(name)).thenApply(EndpointResponse::json);
      case "what-if" ->
          overview
              .forecast(name)
              .thenApply(
                  found -> found.map(f -> list("ForecastList", List.of(f))).orElse(NO_SUCH_MASTER));
      case "history" ->
          list("FailoverList", overview.history(name, count(request), isOn(request, "all")))
              .completed();
      case "explain" ->
          overview
              .account(name, request.text("failover"))
              .map(EndpointResponse::json)
              .orElse(EndpointResponse.text(404, "no such failover is on record\n"))
              .completed();
      default ->
          EndpointResponse.text(
                  404,
                  "not found; a master has primary, replica, status, what-if, history and explain\n")
              .completed();
    };
  }

  private CompletableFuture<Optional<String>> perform(
      EndpointRequest request, String name, String what) {
    return switch (what) {
      case "switchover" -> switchOver(request, name);
      case "failover" -> controls(request).failover(name);
      case "pause" ->
          controls(request)
              .pause(
                  name,
                  1_000 * request.number("seconds", 1, MAX_PAUSE_SECONDS).orElse(PAUSE_SECONDS));
      default -> controls(request).pause(name, 0);
    };
  }

  /** The checks are off by default, because scripts may call this route from a stop hook. */
  private CompletableFuture<Optional<String>> switchOver(EndpointRequest request, String name) {
    Optional<Endpoint> to = request.text("to").map(HttpApi::address);
    long timeout = request.number("timeout", 1, MAX_SWITCHOVER_MILLIS).orElse(SWITCHOVER_MILLIS);
    return isOn(request, "check")
        ? controls(request).checkedSwitchover(name, to, timeout)
        : controls(request).switchover(name, to, timeout);
  }

  private static boolean isOn(EndpointRequest request, String name) {
    return request.number(name, 0, 1).orElse(0) == 1;
  }

  private Controls controls(EndpointRequest request) {
    return controls.from("the HTTP token at " + request.client());
  }

  private static int count(EndpointRequest request) {
    return (int) request.number("count", 1, MAX_HISTORY).orElse(HISTORY);
  }

  private static String node(EndpointRequest request) {
    return request
        .text("node")
        .orElseThrow(() -> new EndpointRequest.Malformed("missing parameter: ?node=HOST:PORT"));
  }

  private static Endpoint address(String text) {
    Matcher parts = ADDRESS.matcher(text);
    if (!parts.matches() || Integer.parseInt(parts.group(2)) > 65_535) {
      throw new EndpointRequest.Malformed("to must be HOST:PORT");
    }
    return new Endpoint(parts.group(1), Integer.parseInt(parts.group(2)));
  }

  private static EndpointResponse verdict(
      Optional<String> objection, int status, String otherwise) {
    return EndpointResponse.text(
        objection.isPresent() ? status : 200, objection.orElse(otherwise) + "\n");
  }

  private static EndpointResponse list(String kind, List<?> items) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    return EndpointResponse.json(
        json.put("apiVersion", "v1").put("kind", kind).putPOJO("items", items).toString());
  }
}
