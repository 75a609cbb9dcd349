/** Causes each finding in a real group, and follows its remedy. Start at {@code RemediesTest}. */
@NullMarked
package io.sentinelha.cli.remedy;

import org.jspecify.annotations.NullMarked;
