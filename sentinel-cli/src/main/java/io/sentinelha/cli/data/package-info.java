/** Code shared by the commands that connect to a group's data nodes. */
@NullMarked
package io.sentinelha.cli.data;

import org.jspecify.annotations.NullMarked;
