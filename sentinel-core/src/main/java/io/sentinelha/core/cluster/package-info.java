/** The configuration values for cluster membership and discovery. */
@NullMarked
package io.sentinelha.core.cluster;

import org.jspecify.annotations.NullMarked;
