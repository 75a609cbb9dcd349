/**
 * Tests of bad input and resource limits: whatever one client sends, other clients are served,
 * memory stays bounded, and the group can still fail over.
 */
@NullMarked
package io.sentinelha.it.hostile;

import org.jspecify.annotations.NullMarked;
