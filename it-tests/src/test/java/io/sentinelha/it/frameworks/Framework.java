package io.sentinelha.it.frameworks;

import java.io.IOException;

/** The frameworks under test. */
enum Framework {
  REDISSON("Redisson"),
  SPRING("Spring"),
  CELERY("Celery"),
  RQ("RQ");

  private final String title;

  Framework(String title) {
    this.title = title;
  }

  Application connect(ApplicationSetup setup, JobLedger ledger) throws IOException {
    return switch (this) {
      case REDISSON -> new LockApplication(setup, ledger);
      case SPRING -> new StreamApplication(setup, ledger);
      case CELERY -> new PythonApplication("celery_jobs.py", setup, ledger);
      case RQ -> new PythonApplication("rq_jobs.py", setup, ledger);
    };
  }

  /** Whether its idle worker waits in a blocking command. */
  boolean blocksWhenIdle() {
    return this != REDISSON;
  }

  /** Celery 5.2 sometimes stops consuming after it has reconnected, even to a single server. */
  boolean canHangAfterReconnecting() {
    return this == CELERY;
  }

  @Override
  public String toString() {
    return title;
  }
}
