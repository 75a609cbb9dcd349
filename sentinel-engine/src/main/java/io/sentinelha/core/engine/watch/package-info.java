/**
 * The monitoring rules: heartbeats, failure detection, and the processing of INFO replies and
 * hellos. They also correct roles and settings that contradict the configuration.
 */
@NullMarked
package io.sentinelha.core.engine.watch;

import org.jspecify.annotations.NullMarked;
