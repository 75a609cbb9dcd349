/** Tests of the parts of a load. */
@NullMarked
package io.sentinelha.server.persist.load;

import org.jspecify.annotations.NullMarked;
