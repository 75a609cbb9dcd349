/**
 * The rules of a failover: asking and voting, standing for election, choosing a replica, promoting
 * it, pointing the others at it.
 */
@NullMarked
package io.sentinelha.core.engine.failover;

import org.jspecify.annotations.NullMarked;
