/**
 * What commands need from the event loop: the clock, timers, heap checks and client connections.
 */
@NullMarked
package io.sentinelha.resp.server.loop;

import org.jspecify.annotations.NullMarked;
