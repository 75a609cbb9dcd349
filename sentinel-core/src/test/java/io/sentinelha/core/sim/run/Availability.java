package io.sentinelha.core.sim.run;

import io.sentinelha.core.sim.check.OperatorStep;
import java.util.List;

/**
 * What a run's faults cost, apart from data.
 *
 * @param operatorSteps what the simulated operator had to do, in order
 * @param isSingleFault whether one fault hit a healthy group
 */
public record Availability(
    long millisWithoutWrites, List<OperatorStep> operatorSteps, boolean isSingleFault) {}
