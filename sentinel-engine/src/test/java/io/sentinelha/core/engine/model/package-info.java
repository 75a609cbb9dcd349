/** Tests of the engine's links. */
@NullMarked
package io.sentinelha.core.engine.model;

import org.jspecify.annotations.NullMarked;
