/**
 * Tests that unmodified client libraries, configured as their manuals describe, find the master
 * through the supervisors and follow failovers. Python and Node.js libraries run in child
 * processes.
 */
@NullMarked
package io.sentinelha.it.clients;

import org.jspecify.annotations.NullMarked;
