/** Read-only commands that query running supervisors. */
@NullMarked
package io.sentinelha.cli.query;

import org.jspecify.annotations.NullMarked;
