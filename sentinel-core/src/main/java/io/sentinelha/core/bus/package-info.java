/**
 * The bus: connections by which the members of a cluster tell each other things. It finds them,
 * makes sure that both ends know the cluster's secret, and carries bytes.
 *
 * <p>Knows names, settings and Netty. Must not know what a message means, nor who is a member: its
 * owner does. What arrives is untrusted input until the other end has proved that it knows the
 * secret. Used by {@code runtime}.
 */
@NullMarked
package io.sentinelha.core.bus;

import org.jspecify.annotations.NullMarked;
