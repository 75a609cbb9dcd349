/** Tests that recordings of real supervisors replay to the events that they logged. */
@NullMarked
package io.sentinelha.it.recorder;

import org.jspecify.annotations.NullMarked;
