/** Unit tests of the failover rules. */
@NullMarked
package io.sentinelha.core.engine.failover;

import org.jspecify.annotations.NullMarked;
