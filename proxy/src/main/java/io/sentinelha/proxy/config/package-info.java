/** Reads the proxy's configuration, and decides what a reload may change. */
@NullMarked
package io.sentinelha.proxy.config;

import org.jspecify.annotations.NullMarked;
