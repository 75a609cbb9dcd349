/**
 * Persists the state that must be on disk before the supervisor announces it. One thread always
 * saves the newest state, so changes made during a save are batched into the next one.
 */
@NullMarked
package io.sentinelha.core.state;

import org.jspecify.annotations.NullMarked;
