/** What operators are shown of a supervisor: its state, what is wrong, and what to do about it. */
@NullMarked
package io.sentinelha.core.status;

import org.jspecify.annotations.NullMarked;
