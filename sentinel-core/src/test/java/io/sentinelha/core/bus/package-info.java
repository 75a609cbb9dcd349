/** The bus: nodes that talk to each other over real sockets of this machine. */
@NullMarked
package io.sentinelha.core.bus;

import org.jspecify.annotations.NullMarked;
