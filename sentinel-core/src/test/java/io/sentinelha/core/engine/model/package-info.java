/** What the engine knows of its links. */
@NullMarked
package io.sentinelha.core.engine.model;

import org.jspecify.annotations.NullMarked;
