/** Tests of the command line, in this JVM where possible and otherwise as a child process. */
@NullMarked
package io.sentinelha.cli;

import org.jspecify.annotations.NullMarked;
