package io.sentinelha.it.frameworks;

import java.io.IOException;
import java.util.concurrent.Semaphore;

/** Submits jobs to one application at a steady rate, on a thread of its own. */
final class Workload implements AutoCloseable {

  private static final int INTERVAL_MILLIS = 200;

  /** Behind this many jobs the producer slows down. It cannot stop, because they may be lost. */
  private static final int BACKLOG_LIMIT = 5;

  private static final int SLOW_INTERVAL_MILLIS = 1_000;

  final String name;
  final Framework framework;
  final ApplicationSetup setup;
  final JobLedger ledger = new JobLedger();
  final Application application;

  private final Semaphore turn = new Semaphore(1, true);
  private final Thread producer;
  private volatile boolean closed;

  Workload(String name, Framework framework, ApplicationSetup setup) throws IOException {
    this.name = name;
    this.framework = framework;
    this.setup = setup;
    this.application = framework.connect(setup, ledger);
    this.producer = new Thread(this::produce, name);
    producer.setDaemon(true);
  }

  void start() throws IOException, InterruptedException {
    application.startWorker();
    producer.start();
  }

  /** Returns when no submission is in progress. */
  void pause() throws InterruptedException {
    turn.acquire();
  }

  void resume() {
    turn.release();
  }

  private void produce() {
    try {
      while (!closed) {
        turn.acquire();
        try {
          submit(ledger.nextJob());
        } finally {
          turn.release();
        }
        Thread.sleep(ledger.backlog() < BACKLOG_LIMIT ? INTERVAL_MILLIS : SLOW_INTERVAL_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The workload was closed.
    }
  }

  private void submit(long job) throws InterruptedException {
    try {
      application.submit(job);
      ledger.recordAccepted(job);
    } catch (IOException | RuntimeException e) {
      ledger.recordError(e.getCause() == null ? e.toString() : e + ": " + e.getCause());
    }
  }

  @Override
  public void close() {
    closed = true; // A framework may swallow the interrupt.
    producer.interrupt();
    application.close();
  }
}
