/** Point-in-time snapshots that are encoded while commands keep running. */
@NullMarked
package io.sentinelha.server.persist.snapshot;

import org.jspecify.annotations.NullMarked;
