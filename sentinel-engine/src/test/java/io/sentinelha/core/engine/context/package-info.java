/** Tests of tilt mode and event loop lag, through an engine. */
@NullMarked
package io.sentinelha.core.engine.context;

import org.jspecify.annotations.NullMarked;
