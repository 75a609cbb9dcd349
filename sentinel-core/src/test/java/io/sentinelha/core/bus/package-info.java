/** Tests of the cluster bus over local sockets. */
@NullMarked
package io.sentinelha.core.bus;

import org.jspecify.annotations.NullMarked;
