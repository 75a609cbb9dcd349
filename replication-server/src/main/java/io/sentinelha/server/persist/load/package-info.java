/** Loads RDB and AOF files into databases, in time slices or on a helper thread. */
@NullMarked
package io.sentinelha.server.persist.load;

import org.jspecify.annotations.NullMarked;
