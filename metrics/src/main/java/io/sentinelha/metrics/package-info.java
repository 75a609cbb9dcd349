/**
 * Prometheus metrics and the HTTP endpoint. Meters are fed by the supervisor's observer, and gauges
 * are read from its view at scrape time. The supervisor does not depend on this package.
 */
@NullMarked
package io.sentinelha.metrics;

import org.jspecify.annotations.NullMarked;
