/** The values that go into the engine and come out of it. */
@NullMarked
package io.sentinelha.core.engine;

import org.jspecify.annotations.NullMarked;
