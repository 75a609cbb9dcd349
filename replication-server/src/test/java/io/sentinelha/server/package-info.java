/** Tests of the whole server, its sockets and its package dependencies. */
@NullMarked
package io.sentinelha.server;

import org.jspecify.annotations.NullMarked;
