/** What all rules share, seen through an engine. */
@NullMarked
package io.sentinelha.core.engine.context;

import org.jspecify.annotations.NullMarked;
