/** Tests of the thread that saves the supervisor's state. */
@NullMarked
package io.sentinelha.core.state;

import org.jspecify.annotations.NullMarked;
