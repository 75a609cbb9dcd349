package io.sentinelha.core.runtime;

import io.sentinelha.core.command.PendingScript;
import io.sentinelha.core.engine.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Schedules scripts as Redis Sentinel does: up to 16 run at once, and one that exits with status 1
 * or by a signal is retried with exponential backoff. It starts no processes. Thread-safe.
 *
 * @see "Redis' sentinel.c: sentinelScheduleScriptExecution, sentinelCollectTerminatedScripts"
 */
final class ScriptQueue {

  static final int MAX_QUEUED = 256;
  static final int MAX_RUNNING = 16;
  static final int MAX_RUNS = 10;

  /** The exit status for a script that could not be started; it is not retried. */
  static final int NOT_STARTED = 2;

  private static final int RETRY_STATUS = 1;

  /** Java reports termination by a signal as 128 plus the signal's number. */
  private static final int SIGNALS = 128;

  private static final int LAST_SIGNAL = 64;

  /** One script invocation, including its retries. */
  static final class Job {
    private final Effect.RunScript script;
    private boolean isRunning;
    private long pid;
    private int runs;

    /** When it was started, or when it is due. */
    private long since;

    private Job(Effect.RunScript script, long now) {
      this.script = script;
      this.since = now;
    }

    Effect.RunScript script() {
      return script;
    }
  }

  private final List<Job> jobs = new ArrayList<>();

  /** Queues a script. If the queue is full, the oldest waiting one is dropped. */
  synchronized void add(Effect.RunScript script, long now) {
    jobs.add(new Job(script, now));
    if (jobs.size() > MAX_QUEUED) {
      jobs.stream().filter(job -> !job.isRunning).findFirst().ifPresent(jobs::remove);
    }
  }

  synchronized List<Job> due(long now) {
    return jobs.stream()
        .filter(job -> !job.isRunning && job.since <= now)
        .limit(MAX_RUNNING - running())
        .toList();
  }

  synchronized void started(Job job, long pid, long now) {
    job.isRunning = true;
    job.pid = pid;
    job.since = now;
    job.runs++;
  }

  /** Records an exit; returns the details for -script-error if the script has finally failed. */
  synchronized Optional<String> ended(Job job, int status, long now) {
    int signal = status > SIGNALS && status <= SIGNALS + LAST_SIGNAL ? status - SIGNALS : 0;
    job.isRunning = false;
    job.pid = 0;
    if ((signal > 0 || status == RETRY_STATUS) && job.runs < MAX_RUNS) {
      job.since = now + (job.script.retryMillis() << (job.runs - 1));
      return Optional.empty();
    }
    jobs.remove(job);
    return status == 0
        ? Optional.empty()
        : Optional.of(job.script.command().get(0) + " " + signal + " " + (signal > 0 ? 0 : status));
  }

  /** The milliseconds until the next retry; 0 if there is none. */
  synchronized long nextTry(long now) {
    return jobs.stream()
        .filter(job -> !job.isRunning && job.since > now)
        .mapToLong(job -> job.since - now)
        .min()
        .orElse(0);
  }

  synchronized int running() {
    return (int) jobs.stream().filter(job -> job.isRunning).count();
  }

  synchronized int waiting() {
    return jobs.size() - running();
  }

  synchronized List<PendingScript> pending(long now) {
    return jobs.stream()
        .map(job ->
            new PendingScript(
                job.script.command(),
                job.isRunning,
                job.pid,
                Math.max(0, job.isRunning ? now - job.since : job.since - now),
                job.runs))
        .toList();
  }
}
