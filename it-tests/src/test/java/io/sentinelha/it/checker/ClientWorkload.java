package io.sentinelha.it.checker;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Nine paced clients. A writer and a reader are pinned to each server, so that a replaced master
 * keeps its clients. One client per supervisor appends and reads on the master that this supervisor
 * names, and asks again after every failure. In a group with proxies, one writer per proxy takes
 * the place of those.
 */
final class ClientWorkload implements AutoCloseable {

  /** One operation; returns whether it succeeded. */
  private interface ClientStep {
    boolean run(ListClient client) throws IOException;
  }

  private final OperationLog log;
  private final Deployment deployment;
  private final Lock operations;
  private final Duration interval;
  private final Duration retryInterval;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Future<?>> clients = new ArrayList<>();
  private volatile boolean stopped;

  /** The clients hold the lock during each operation. */
  ClientWorkload(OperationLog log, Deployment deployment, Lock operations) {
    this.operations = operations;
    this.log = log;
    this.deployment = deployment;
    this.interval = deployment.clientInterval();
    this.retryInterval = interval.multipliedBy(2);
  }

  void start(NamespaceGroup group) {
    if (deployment.hasOnlySentinelWriters()) {
      startSentinelClients(group, ListClient::append);
      return;
    }
    for (GroupProcess server : group.servers()) {
      startClient(
          () -> Optional.of(server),
          true,
          server.implementation().onlyProxiesConfirm()
              ? ListClient::appendUnconfirmed
              : ListClient::append);
      startClient(() -> Optional.of(server), true, ListClient::read);
    }
    if (!group.proxies().isEmpty()) {
      for (GroupProcess proxy : group.proxies()) {
        startClient(() -> Optional.of(proxy), true, client -> client.appendThroughProxy(group));
      }
      return;
    }
    startSentinelClients(
        group,
        client -> ThreadLocalRandom.current().nextBoolean() ? client.append() : client.read());
  }

  private void startSentinelClients(NamespaceGroup group, ClientStep step) {
    for (GroupProcess supervisor : group.supervisors()) {
      startClient(() -> group.masterAccordingTo(supervisor), false, step);
    }
  }

  private void startClient(
      Supplier<Optional<GroupProcess>> target, boolean pinned, ClientStep step) {
    clients.add(
        threads.submit(() -> {
          while (!stopped) {
            target.get().ifPresent(server -> runConnection(server, pinned, step));
            pace(retryInterval);
          }
        }));
  }

  private void runConnection(GroupProcess server, boolean pinned, ClientStep step) {
    try (ListClient client = new ListClient(server, log)) {
      while (!stopped) {
        boolean succeeded = runStep(step, client);
        if (!succeeded && !pinned) {
          return;
        }
        pace(succeeded ? interval : retryInterval);
      }
    } catch (IOException e) {
      // Expected under faults. An append in flight is logged as indeterminate; the caller
      // reconnects.
    }
  }

  private boolean runStep(ClientStep step, ListClient client) throws IOException {
    operations.lock();
    try {
      return step.run(client);
    } finally {
      operations.unlock();
    }
  }

  static void pace(Duration mean) {
    LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(2 * mean.toNanos()));
  }

  /** Returns when every operation is logged, and fails if a client has thrown an exception. */
  @Override
  public void close() {
    stopped = true;
    threads.shutdown();
    try {
      for (Future<?> client : clients) {
        client.get();
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException("a client failed", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
