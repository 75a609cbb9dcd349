package io.sentinelha.core.runtime;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Notice;

/**
 * Receives a supervisor's activity, for example for metrics. Several threads call it; methods must
 * not block or throw.
 */
public interface SupervisorObserver {

  SupervisorObserver NONE = new SupervisorObserver() {};

  /** An event was published or, if its level is debug, only logged. */
  default void onNotice(Notice notice) {}

  /** An attempt to save the state has ended; {@code nanos} includes the fsync. */
  default void onSave(boolean saved, long nanos) {}

  /** A command was answered; its name is in lower case, such as {@code sentinel|masters}. */
  default void onCommand(String name, long nanos, boolean failed) {}

  /** The record of a failover attempt has changed; called on the engine thread. */
  default void onAccount(Account account) {}

  /** A client connection was rejected. */
  default void onRejected(String reason) {}

  /** The engine has handled a batch of events, which kept its thread busy for {@code nanos}. */
  default void onBatch(int events, long nanos) {}

  /** The number of running or queued scripts has changed. */
  default void onScripts(int running, int waiting) {}

  /** This many bytes were written to the recording. */
  default void onRecorded(long bytes) {}

  /** The engine handled events that the recorder had to drop. */
  default void onUnrecorded(long events) {}
}
