/** Tests of the command engine, and helpers that drive it without sockets. */
@NullMarked
package io.sentinelha.server.engine;

import org.jspecify.annotations.NullMarked;
