/** Supervisors that are members of a cluster, as processes. */
@NullMarked
package io.sentinelha.it.cluster;

import org.jspecify.annotations.NullMarked;
