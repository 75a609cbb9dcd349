/**
 * Assembles and runs a supervisor: the engine thread, links, state saver and listener. It makes no
 * failover decisions.
 *
 * <p>This is the only package of the module that depends on all the others. It reports to a {@link
 * io.sentinelha.core.runtime.SupervisorObserver}, and must not depend on Prometheus or the command
 * line.
 */
@NullMarked
package io.sentinelha.core.runtime;

import org.jspecify.annotations.NullMarked;
