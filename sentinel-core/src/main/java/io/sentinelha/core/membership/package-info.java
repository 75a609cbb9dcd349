/**
 * A supervisor's part in its cluster: carries the decisions of {@link
 * io.sentinelha.quorum.roster.ClusterNode} between the disk, the other members and the engine.
 */
@NullMarked
package io.sentinelha.core.membership;

import org.jspecify.annotations.NullMarked;
