/**
 * Scenario tests in text files: commands, and the events that the supervisors must publish, with
 * virtual timestamps. They document failover behavior and are compared exactly.
 */
@NullMarked
package io.sentinelha.core.sim.script;

import org.jspecify.annotations.NullMarked;
