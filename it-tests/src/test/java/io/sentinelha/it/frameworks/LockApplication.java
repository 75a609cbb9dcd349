package io.sentinelha.it.frameworks;

import static io.sentinelha.it.frameworks.ApplicationSetup.HOST;

import io.sentinelha.group.LocalGroup;
import java.util.concurrent.TimeUnit;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.config.SentinelServersConfig;
import org.redisson.config.SingleServerConfig;

/** Runs each job under a Redisson lock, on the caller's thread, and checks that it is exclusive. */
final class LockApplication implements Application {

  /** Redisson names a lock's owner by a thread ID. No thread has this one. */
  private static final long RIVAL = -1;

  private final RedissonClient client;
  private final JobLedger ledger;

  LockApplication(ApplicationSetup setup, JobLedger ledger) {
    this.client = Redisson.create(setup.proxied() ? throughProxy(setup) : withSentinel(setup));
    this.ledger = ledger;
  }

  private static Config throughProxy(ApplicationSetup setup) {
    Config config = new Config();
    SingleServerConfig server =
        config
            .useSingleServer()
            .setAddress(address(setup.ports().get(0)))
            .setDatabase(setup.database());
    if (setup.recipe()) {
      server.setRetryAttempts(40);
    }
    if (!setup.timed()) {
      server.setTimeout(60_000);
    }
    return config;
  }

  private static Config withSentinel(ApplicationSetup setup) {
    Config config = new Config();
    SentinelServersConfig servers =
        config.useSentinelServers().setMasterName(LocalGroup.NAME).setDatabase(setup.database());
    setup.ports().forEach(port -> servers.addSentinelAddress(address(port)));
    if (setup.recipe()) {
      servers.setTimeout(1_000);
    }
    return config;
  }

  private static String address(int port) {
    return "redis://" + HOST + ":" + port;
  }

  /** Each job has its own lock, because one that an error leaves behind is held for 30 s. */
  @Override
  public void submit(long job) throws InterruptedException {
    RLock lock = client.getLock("lock:" + job);
    lock.lock();
    try {
      Thread.sleep(ApplicationSetup.JOB_MILLIS);
      if (lock.tryLockAsync(RIVAL).toCompletableFuture().join()) {
        throw new IllegalStateException(lock.getName() + " has two holders");
      }
      ledger.recordCompleted(job);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void startWorker() {
    // The caller of submit is the worker.
  }

  @Override
  public boolean isWorkerRunning() {
    return !client.isShuttingDown();
  }

  @Override
  public void close() {
    client.shutdown(0, 2, TimeUnit.SECONDS);
  }
}
