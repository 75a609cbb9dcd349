package io.sentinelha.metrics;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.status.Controls;
import io.sentinelha.core.status.Overview;
import io.sentinelha.core.status.Precheck;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** A stub supervisor with one master that records the requests it gets. */
final class FixedSupervisor implements Overview, Controls {

  static final String NAME = "a/b+c";

  final List<String> orders = new CopyOnWriteArrayList<>();
  volatile boolean isOpenToAll = true;
  Optional<String> viewToken = Optional.empty();

  HttpApi api(Optional<String> token) {
    return new HttpApi(
        this,
        this,
        new HttpAuthorizer(token, viewToken, () -> CompletableFuture.completedFuture(isOpenToAll)));
  }

  @Override
  public SupervisorView view() {
    return ViewFixtures.of(ViewFixtures.master(NAME, false));
  }

  @Override
  public void refresh(String name) {}

  @Override
  public CompletableFuture<String> status(Optional<String> name) {
    return CompletableFuture.supplyAsync(() -> "{}");
  }

  @Override
  public CompletableFuture<Optional<Map<String, Object>>> forecast(String name) {
    return CompletableFuture.completedFuture(Optional.of(Map.of("name", name)));
  }

  @Override
  public CompletableFuture<List<Precheck.Item>> precheck(SupervisorView.PrimaryView master) {
    return CompletableFuture.completedFuture(List.of());
  }

  @Override
  public List<Map<String, String>> history(String name, int count, boolean withReelections) {
    return List.of(Map.of("count", "" + count));
  }

  @Override
  public Optional<String> account(String name, Optional<String> id) {
    return Optional.empty();
  }

  @Override
  public CompletableFuture<Optional<String>> switchover(
      String name, Optional<Endpoint> to, long timeoutMillis) {
    return note("switchover " + to.orElseThrow() + " " + timeoutMillis);
  }

  @Override
  public CompletableFuture<Optional<String>> failover(String name) {
    return CompletableFuture.completedFuture(Optional.of("NOGOODSLAVE"));
  }

  @Override
  public CompletableFuture<Optional<String>> pause(String name, long millis) {
    return note("pause " + millis);
  }

  private CompletableFuture<Optional<String>> note(String order) {
    orders.add(order);
    return CompletableFuture.completedFuture(Optional.empty());
  }
}
