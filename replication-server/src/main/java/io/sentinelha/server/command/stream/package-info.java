/** The stream and consumer group commands. */
@NullMarked
package io.sentinelha.server.command.stream;

import org.jspecify.annotations.NullMarked;
