package io.sentinelha.proxy.session;

import io.sentinelha.resp.OnExecFailure;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The bounds of a session.
 *
 * @param holdMillis how long a request waits for a server before it fails
 * @param connectProblem why attempts to connect have failed lately, for that error; or empty
 * @param disconnectsUser whether a failed request of this user ends the session instead of getting
 *     UNCONFIRMED or MASTERDOWN
 * @param onExecFailure what a failed EXEC gets otherwise
 * @param maxRequestBytes the most unsent bytes, and so the largest request; it also bounds the
 *     subscriptions and settings that are kept for replay
 * @param budget the memory that the large buffers of all sessions share
 */
public record SessionLimits(
    LongSupplier holdMillis,
    Supplier<String> connectProblem,
    Predicate<String> disconnectsUser,
    OnExecFailure onExecFailure,
    long maxRequestBytes,
    BufferBudget budget) {

  /** In place of a connect problem: the group is a standby, which has no master for clients. */
  public static final String STANDBY = "standby";
}
