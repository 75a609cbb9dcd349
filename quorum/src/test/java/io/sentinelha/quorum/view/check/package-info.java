/**
 * An exhaustive check of the failover protocol. The model supplies what surrounds the protocol
 * (data, messages and faults) and calls the production code for every decision.
 */
@NullMarked
package io.sentinelha.quorum.view.check;

import org.jspecify.annotations.NullMarked;
