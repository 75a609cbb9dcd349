/** Diagnostics: INFO, the slow log, the latency monitor and MONITOR. Never modifies data. */
@NullMarked
package io.sentinelha.server.observe;

import org.jspecify.annotations.NullMarked;
