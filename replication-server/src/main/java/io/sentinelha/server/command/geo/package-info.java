/** Geospatial commands, which store coordinates in sorted sets. */
@NullMarked
package io.sentinelha.server.command.geo;

import org.jspecify.annotations.NullMarked;
