/** Commands that give running supervisors an order. */
@NullMarked
package io.sentinelha.cli.order;

import org.jspecify.annotations.NullMarked;
