/** Tests of the checks of the nodes' settings, users and releases. */
@NullMarked
package io.sentinelha.core.status.nodeconfig;

import org.jspecify.annotations.NullMarked;
