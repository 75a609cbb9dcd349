package io.sentinelha.it.frameworks;

import java.io.IOException;

/** A producer of jobs and a worker, which runs them in order and records them in a ledger. */
interface Application extends AutoCloseable {

  /** Returns when the framework has accepted the job, and throws if it reports an error. */
  void submit(long job) throws IOException, InterruptedException;

  /** Starts the worker, or replaces one that has ended or hangs. */
  void startWorker() throws IOException, InterruptedException;

  boolean isWorkerRunning();

  @Override
  void close();
}
