/**
 * The cluster bus: authenticated connections that carry opaque messages between supervisors.
 *
 * <p>It does not know what messages mean or which nodes are members. Input is untrusted until the
 * other end has proved that it knows the cluster secret. Used by {@code membership}.
 */
@NullMarked
package io.sentinelha.core.bus;

import org.jspecify.annotations.NullMarked;
