/** The commands that take a configuration to and from Redis Sentinel, or to another machine. */
@NullMarked
package io.sentinelha.cli.migrate;

import org.jspecify.annotations.NullMarked;
