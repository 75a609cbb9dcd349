/** The rules of agreement, one test each. */
@NullMarked
package io.sentinelha.quorum.roster;

import org.jspecify.annotations.NullMarked;
