/**
 * The engine itself: takes an event in, carries out orders, calls the rules for what is due, saves,
 * and shows what it knows.
 */
@NullMarked
package io.sentinelha.core.engine.machine;

import org.jspecify.annotations.NullMarked;
