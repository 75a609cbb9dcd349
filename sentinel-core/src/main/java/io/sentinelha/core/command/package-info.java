/**
 * The commands that a supervisor serves. Read-only commands are answered from the last published
 * view on the connection's thread; changes and votes go through the engine.
 *
 * <p>This package must not depend on links, files or the engine thread, which it reaches through
 * {@link EngineGateway}. Used by {@code runtime}.
 */
@NullMarked
package io.sentinelha.core.command;

import org.jspecify.annotations.NullMarked;
