/** Commands that change the state of running supervisors. */
@NullMarked
package io.sentinelha.cli.order;

import org.jspecify.annotations.NullMarked;
