/** The libraries available to Redis scripts: Lua's own, cjson, cmsgpack, bit and struct. */
@NullMarked
package io.sentinelha.server.lua.library;

import org.jspecify.annotations.NullMarked;
