/**
 * One client's conversation as a state machine: {@link ProxySession} takes bytes and events and
 * decides what to forward, hold, replay or fail. It has no sockets, threads or clock of its own.
 */
@NullMarked
package io.sentinelha.proxy.session;

import org.jspecify.annotations.NullMarked;
