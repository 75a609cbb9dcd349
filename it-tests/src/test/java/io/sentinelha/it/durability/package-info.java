/**
 * Tests that a supervisor saves votes and epochs before it reports them. SIGKILL loses unwritten
 * data only, so a missing fsync is not detected here.
 */
@NullMarked
package io.sentinelha.it.durability;

import org.jspecify.annotations.NullMarked;
