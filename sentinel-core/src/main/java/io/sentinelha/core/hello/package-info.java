/**
 * Authenticates the hellos that travel through data nodes, where applications can publish too. It
 * stands between the engine and its links, so neither the engine nor a recording sees the secret.
 *
 * <p>The package does no I/O, and gets the time and random numbers from its caller. Used by {@code
 * config}, {@code status} and {@code runtime}.
 */
@NullMarked
package io.sentinelha.core.hello;

import org.jspecify.annotations.NullMarked;
