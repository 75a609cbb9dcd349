package io.sentinelha.metrics;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.Controls;
import io.sentinelha.core.status.Overview;
import io.sentinelha.core.status.Roles;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The HTTP API: routes that report a supervisor's state, and routes that control failovers. */
public final class Api {

  private static final long SWITCHOVER_MILLIS = 10_000;

  /** Shorter than the connection's response timeout. */
  private static final long LONGEST_SWITCHOVER_MILLIS = 25_000;

  private static final long PAUSE_SECONDS = 300;
  private static final long LONGEST_PAUSE_SECONDS = 86_400;
  private static final int HISTORY = 20;
  private static final int LONGEST_HISTORY = 1_000;
  private static final Set<String> ORDERS = Set.of("switchover", "failover", "pause", "resume");
  private static final Pattern ADDRESS = Pattern.compile("\\[?([\\w.:-]+?)]?:([1-9]\\d{0,4})");
  private static final Page NO_SUCH_MASTER =
      Page.text(404, "no master with that name is monitored; see /status\n");

  private final Overview overview;
  private final Controls controls;
  private final Access access;

  public Api(Overview overview, Controls controls, Access access) {
    this.overview = overview;
    this.controls = controls;
    this.access = access;
  }

  /**
   * Ready once every master has replied to INFO or is marked as down. A lost quorum does not
   * matter, because clients still need the master's address.
   */
  Page readiness() {
    long unknown =
        overview.view().primaries().values().stream()
            .filter(p -> p.node().infoAt() < 0 && !p.node().isDown())
            .count();
    return unknown == 0
        ? Page.text(200, "ready\n")
        : Page.text(503, "masters without an INFO reply yet: " + unknown + "\n");
  }

  CompletableFuture<Page> status(Request request) {
    return access.toRead(request, () -> overview.status(Optional.empty()).thenApply(Page::json));
  }

  CompletableFuture<Page> events(Request request) {
    return access.toRead(request, Page.EVENTS::now);
  }

  /** Answers {@code /masters/NAME/WHAT}. */
  CompletableFuture<Page> master(Request request, String name, String what) {
    boolean isOrder = ORDERS.contains(what);
    if (isOrder ? !request.method().equals("POST") : !request.isRead()) {
      return (isOrder ? Page.onlyFor("POST") : Page.onlyFor("GET", "HEAD")).now();
    }
    PrimaryView primary = overview.view().primaries().get(name);
    if (primary == null) {
      return NO_SUCH_MASTER.now();
    }
    if (isOrder) {
      return access.toOrder(
          request,
          () -> order(request, name, what).thenApply(refusal -> verdict(refusal, 409, "ok")));
    }
    return switch (what) {
      case "primary", "master" ->
          verdict(Roles.objectionToMaster(primary, node(request)), 503, "master").now();
      case "replica" -> {
        overview.refresh(name);
        OptionalLong lag = request.number("lag", 0, Long.MAX_VALUE);
        yield verdict(Roles.objectionToReplica(primary, node(request), lag), 503, "replica").now();
      }
      default -> access.toRead(request, () -> document(request, name, what));
    };
  }

  private CompletableFuture<Page> document(Request request, String name, String what) {
    return switch (what) {
      case "status" -> overview.status(Optional.of(name)).thenApply(Page::json);
      case "what-if" ->
          overview
              .forecast(name)
              .thenApply(
                  found -> found.map(f -> list("ForecastList", List.of(f))).orElse(NO_SUCH_MASTER));
      case "history" ->
          list(
                  "FailoverList",
                  overview.history(
                      name, (int) request.number("count", 1, LONGEST_HISTORY).orElse(HISTORY)))
              .now();
      case "explain" ->
          overview
              .account(name, request.text("failover"))
              .map(Page::json)
              .orElse(Page.text(404, "no such failover is on record\n"))
              .now();
      default ->
          Page.text(
                  404,
                  "not found; a master has primary, replica, status, what-if, history and explain\n")
              .now();
    };
  }

  private CompletableFuture<Optional<String>> order(Request request, String name, String what) {
    return switch (what) {
      case "switchover" ->
          controls.switchover(
              name,
              request.text("to").map(Api::address),
              request.number("timeout", 1, LONGEST_SWITCHOVER_MILLIS).orElse(SWITCHOVER_MILLIS));
      case "failover" -> controls.failover(name);
      case "pause" ->
          controls.pause(
              name,
              1_000 * request.number("seconds", 1, LONGEST_PAUSE_SECONDS).orElse(PAUSE_SECONDS));
      default -> controls.pause(name, 0);
    };
  }

  private static String node(Request request) {
    return request
        .text("node")
        .orElseThrow(() -> new Request.Malformed("missing parameter: ?node=HOST:PORT"));
  }

  private static Endpoint address(String text) {
    Matcher parts = ADDRESS.matcher(text);
    if (!parts.matches() || Integer.parseInt(parts.group(2)) > 65_535) {
      throw new Request.Malformed("to must be HOST:PORT");
    }
    return new Endpoint(parts.group(1), Integer.parseInt(parts.group(2)));
  }

  private static Page verdict(Optional<String> objection, int status, String otherwise) {
    return Page.text(objection.isPresent() ? status : 200, objection.orElse(otherwise) + "\n");
  }

  private static Page list(String kind, List<?> items) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    return Page.json(
        json.put("apiVersion", "v1").put("kind", kind).putPOJO("items", items).toString());
  }
}
