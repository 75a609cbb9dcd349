/** Tests of reading, rewriting and saving configurations, also against a real redis-sentinel. */
@NullMarked
package io.sentinelha.core.config.migration;

import org.jspecify.annotations.NullMarked;
