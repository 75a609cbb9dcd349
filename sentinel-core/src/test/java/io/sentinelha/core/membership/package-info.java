/** Tests of the cluster file, the wire format and the shared settings. */
@NullMarked
package io.sentinelha.core.membership;

import org.jspecify.annotations.NullMarked;
