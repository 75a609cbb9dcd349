/** Tests of servers whose memory is full. */
@NullMarked
package io.sentinelha.server.memory;

import org.jspecify.annotations.NullMarked;
