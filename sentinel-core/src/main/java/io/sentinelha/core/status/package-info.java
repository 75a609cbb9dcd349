/** What operators are shown of a supervisor: its state, its findings and their remedies. */
@NullMarked
package io.sentinelha.core.status;

import org.jspecify.annotations.NullMarked;
