/** Typed run-time settings, which back the configuration file and the CONFIG command. */
@NullMarked
package io.sentinelha.resp.config;

import org.jspecify.annotations.NullMarked;
