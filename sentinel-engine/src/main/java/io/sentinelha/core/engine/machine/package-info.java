/**
 * The engine's entry point: dispatches events, executes commands, runs the rules that are due and
 * builds views.
 */
@NullMarked
package io.sentinelha.core.engine.machine;

import org.jspecify.annotations.NullMarked;
