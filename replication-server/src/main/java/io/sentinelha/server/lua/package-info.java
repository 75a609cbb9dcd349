/**
 * Lua 5.1, as Redis has it: a parser, and a syntax tree that runs itself. It knows nothing of the
 * server.
 *
 * <p>Own code, because scripts write data: luaj is Lua 5.2 and turns fractions into text with the
 * precision of a float, and a native Lua can end the process. Here time, stack and memory are all
 * accounted for.
 */
@NullMarked
package io.sentinelha.server.lua;

import org.jspecify.annotations.NullMarked;
