/** Unit tests of the monitoring rules. */
@NullMarked
package io.sentinelha.core.engine.watch;

import org.jspecify.annotations.NullMarked;
