/** The check of a release's life: the Helm chart's own scripts, run without a cluster. */
@NullMarked
package io.sentinelha.it.checker.chart;

import org.jspecify.annotations.NullMarked;
