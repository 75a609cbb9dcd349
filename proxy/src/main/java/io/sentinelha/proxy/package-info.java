/**
 * The proxy: one address for clients, whose sessions survive a change of master. This package has
 * the Netty shell; {@code session} and {@code routing} take the decisions, and {@code link} feeds a
 * standby.
 *
 * <p>One control thread owns the routers and the connections to supervisors. Each I/O thread owns
 * its clients with their server connections. They exchange only immutable values.
 */
@NullMarked
package io.sentinelha.proxy;

import org.jspecify.annotations.NullMarked;
