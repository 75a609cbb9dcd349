/**
 * Decides which of the Helm chart's volumes has the data, when the supervisors do not know the
 * group, as after a reinstall. It does no I/O. The pods report through package {@code command}.
 */
@NullMarked
package io.sentinelha.core.lifecycle.volume;

import org.jspecify.annotations.NullMarked;
