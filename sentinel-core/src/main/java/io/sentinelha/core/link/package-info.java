/**
 * Connections to data nodes and peers, using Lettuce. This package opens, closes and sends as the
 * engine requests, and reports the results as events. It never reconnects or resends, and its only
 * timeout is for connecting.
 *
 * <p>No other package of this module may use Lettuce. Used by {@code runtime}.
 */
@NullMarked
package io.sentinelha.core.link;

import org.jspecify.annotations.NullMarked;
