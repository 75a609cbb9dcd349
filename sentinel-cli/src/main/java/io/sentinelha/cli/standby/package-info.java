/** The commands that make a group a standby of another, and let it take over. */
@NullMarked
package io.sentinelha.cli.standby;

import org.jspecify.annotations.NullMarked;
