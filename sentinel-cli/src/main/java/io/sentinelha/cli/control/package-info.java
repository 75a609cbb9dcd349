/** Commands that change the state of running supervisors. */
@NullMarked
package io.sentinelha.cli.control;

import org.jspecify.annotations.NullMarked;
