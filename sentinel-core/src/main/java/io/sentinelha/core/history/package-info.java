/**
 * The failover history: a bounded list of failover records in a file of its own. It is
 * informational, so a file that cannot be read or written affects nothing else.
 *
 * <p>This package converts the engine's times to wall-clock time. Package {@code runtime} uses it
 * and supplies the {@link io.sentinelha.core.history.HistoryFile}.
 */
@NullMarked
package io.sentinelha.core.history;

import org.jspecify.annotations.NullMarked;
