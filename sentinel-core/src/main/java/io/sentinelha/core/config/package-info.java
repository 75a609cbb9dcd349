/**
 * Reads {@code sentinel.conf} as Redis Sentinel does, and saves a supervisor's state into it so
 * that both products can read the result.
 *
 * <p>{@link io.sentinelha.core.config.ConfigFile} loads and saves; {@link
 * io.sentinelha.core.config.SentinelConfig#read} only loads. Loading expands includes, applies each
 * statement to mutable drafts, merges the state file and validates the result.
 *
 * <p>Lines are held as byte strings (one character per byte), so unknown content is written back
 * unchanged. Values are decoded as UTF-8 only when a directive needs them.
 */
@NullMarked
package io.sentinelha.core.config;

import org.jspecify.annotations.NullMarked;
