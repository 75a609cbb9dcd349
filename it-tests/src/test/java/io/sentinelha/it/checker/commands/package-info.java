/**
 * The check of commands: {@code CommandScheduleGenerator} draws a group, an operator's commands and
 * an accident, and {@code CommandRun} applies them to real processes. Each {@code OperatorCommand}
 * predicts the next {@code GroupFacts}, and {@code CommandVerdict} compares.
 *
 * <p>If the accident makes a command fail, the check repairs the accident and runs the command
 * again. The test of a bad certificate is never interrupted. If a command warns about includes, the
 * check follows that warning. After a command for settings, users or passwords, it closes the
 * master's connections, so that the replicas, the supervisors and the proxy must log in again. The
 * proxy must accept the same logins as the master.
 *
 * <p>Finally, every process restarts twice: once cleanly and once with SIGKILL. Nodes that rely on
 * snapshots take one before the SIGKILL. A lossless group may restart with another master.
 *
 * <p>A schedule with {@code --standby} has no {@code Surroundings}. Even seeds end the standby with
 * a switchover, and odd seeds with a promotion.
 */
@NullMarked
package io.sentinelha.it.checker.commands;

import org.jspecify.annotations.NullMarked;
