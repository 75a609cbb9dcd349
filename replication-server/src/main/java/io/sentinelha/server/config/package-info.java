/** Reads the data server's configuration file and command line, and implements CONFIG REWRITE. */
@NullMarked
package io.sentinelha.server.config;

import org.jspecify.annotations.NullMarked;
