/** The libraries that scripts find in Redis: those of Lua, and cjson, cmsgpack, bit and struct. */
@NullMarked
package io.sentinelha.server.lua.library;

import org.jspecify.annotations.NullMarked;
