/** Tests of the metrics and the HTTP endpoint. */
@NullMarked
package io.sentinelha.metrics;

import org.jspecify.annotations.NullMarked;
