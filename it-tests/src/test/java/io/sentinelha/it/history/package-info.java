/** Tests of the failover history and its explanation, with real processes. */
@NullMarked
package io.sentinelha.it.history;

import org.jspecify.annotations.NullMarked;
