package io.sentinelha.core.runtime;

import io.sentinelha.core.engine.SupervisorView;
import java.util.function.UnaryOperator;

/**
 * A published view, and its time on the engine's clock. Judge it at that time: it can be a second
 * old, and by the current time every ping that was in flight would look overdue.
 */
record TimedView(SupervisorView view, long at) {

  TimedView map(UnaryOperator<SupervisorView> change) {
    return new TimedView(change.apply(view), at);
  }
}
