/** What an operator says about the cluster that a supervisor belongs to. Values only. */
@NullMarked
package io.sentinelha.core.cluster;

import org.jspecify.annotations.NullMarked;
