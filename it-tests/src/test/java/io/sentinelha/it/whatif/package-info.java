/** Tests that compare failover forecasts with real failovers. */
@NullMarked
package io.sentinelha.it.whatif;

import org.jspecify.annotations.NullMarked;
