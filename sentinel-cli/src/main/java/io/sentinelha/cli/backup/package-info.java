/** The commands {@code backup} and {@code restore}. */
@NullMarked
package io.sentinelha.cli.backup;

import org.jspecify.annotations.NullMarked;
