/**
 * The power-cycle check: {@code PowerScheduleGenerator} draws shutdowns, power cuts and boots,
 * {@code PowerRun} applies them to a group from {@code sentinel init} and to one under
 * redis-sentinel, and {@code PowerVerdict} compares the outcomes. The machines are namespaces, so
 * it needs root.
 *
 * <p>The client waits for the running replicas after each batch, so replication lag never decides
 * the outcome. A group has recovered when all supervisors name one master that accepts writes, and
 * its replicas have the same data. The group under redis-sentinel has an unrestricted default user.
 *
 * <p>Of the drop-in, only the hook commands apply, and systemd's limit on restarts is not imitated.
 * A power cut during the stop hook comes before the server's SIGTERM in both groups. So the time
 * that the hook adds counts as a loss only if it outlasts a UPS of 20 to 30 s.
 */
@NullMarked
package io.sentinelha.it.checker.power;

import org.jspecify.annotations.NullMarked;
