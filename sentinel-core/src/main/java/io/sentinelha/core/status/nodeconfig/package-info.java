/**
 * The checks of the data nodes' settings, users and releases. They judge replies that a probe or a
 * command has read, and do no I/O. Start at {@code DriftFindings} or {@code PromotionChecks}.
 */
@NullMarked
package io.sentinelha.core.status.nodeconfig;

import org.jspecify.annotations.NullMarked;
