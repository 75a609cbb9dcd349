/**
 * Leader election and failure agreement: epochs, votes, ballots and the ODOWN count. All types are
 * immutable values that depend only on the JDK; {@code sentinel-core} sends the messages.
 */
@NullMarked
package io.sentinelha.quorum;

import org.jspecify.annotations.NullMarked;
