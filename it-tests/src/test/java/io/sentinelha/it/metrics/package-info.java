/** Tests of the HTTP endpoint with real Prometheus, promtool, HAProxy and Chromium. */
@NullMarked
package io.sentinelha.it.metrics;

import org.jspecify.annotations.NullMarked;
