/** Tests of the supervisor as a process: startup, shutdown and the command line. */
@NullMarked
package io.sentinelha.it.process;

import org.jspecify.annotations.NullMarked;
