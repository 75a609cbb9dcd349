/**
 * A tree-walking interpreter for Lua 5.1, the version in Redis. It does not depend on the server.
 *
 * <p>Existing interpreters do not fit: luaj implements Lua 5.2 and formats numbers with float
 * precision, which would alter stored data, and a native Lua can crash the process. This one
 * accounts for time, stack and memory.
 */
@NullMarked
package io.sentinelha.server.lua;

import org.jspecify.annotations.NullMarked;
