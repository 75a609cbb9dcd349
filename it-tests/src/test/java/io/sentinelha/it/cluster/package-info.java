/** Tests of cluster membership with supervisor processes. */
@NullMarked
package io.sentinelha.it.cluster;

import org.jspecify.annotations.NullMarked;
