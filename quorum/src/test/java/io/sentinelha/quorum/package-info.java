/** Unit tests of the election and membership rules. */
@NullMarked
package io.sentinelha.quorum;

import org.jspecify.annotations.NullMarked;
