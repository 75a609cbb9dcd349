/**
 * What commands need of the loop that runs them: time, timers, room on the heap, the connection of
 * a client.
 */
@NullMarked
package io.sentinelha.resp.server.loop;

import org.jspecify.annotations.NullMarked;
