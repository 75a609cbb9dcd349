/**
 * What one engine knows: the primaries that it watches, their data nodes, its peers and what they
 * say, its links to all of them, and the stage of each failover. Holds facts; the rules that act on
 * them are in the packages above.
 */
@NullMarked
package io.sentinelha.core.engine.model;

import org.jspecify.annotations.NullMarked;
