/** Tests of failovers and switchovers on redis-server. The bench module measures their duration. */
@NullMarked
package io.sentinelha.it.failover;

import org.jspecify.annotations.NullMarked;
