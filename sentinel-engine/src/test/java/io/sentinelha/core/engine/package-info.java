/** Tests of the engine's value types and parsers. */
@NullMarked
package io.sentinelha.core.engine;

import org.jspecify.annotations.NullMarked;
