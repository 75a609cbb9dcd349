/**
 * EVAL, FCALL and related commands, which run Lua against the dataset and replicate its effects.
 */
@NullMarked
package io.sentinelha.server.script;

import org.jspecify.annotations.NullMarked;
