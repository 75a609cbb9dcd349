/** Commands that ask running supervisors and change nothing. */
@NullMarked
package io.sentinelha.cli.query;

import org.jspecify.annotations.NullMarked;
