/** EVAL, FCALL and their families: where Lua meets the data. What is replicated are the effects. */
@NullMarked
package io.sentinelha.server.script;

import org.jspecify.annotations.NullMarked;
