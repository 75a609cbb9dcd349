/**
 * The checks of a group's health. They need only a supervisor's view and its observations, and do
 * no I/O. Start at {@code HealthChecks}.
 */
@NullMarked
package io.sentinelha.core.status.health;

import org.jspecify.annotations.NullMarked;
