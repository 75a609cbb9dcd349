/** Starts real groups for tests, benches and the demo, and lets things go wrong in them. */
@NullMarked
package io.sentinelha.group;

import org.jspecify.annotations.NullMarked;
