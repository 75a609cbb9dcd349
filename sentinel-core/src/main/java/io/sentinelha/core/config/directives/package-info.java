/** The catalog of the supervisor's directives, loaded from {@code directives.txt}. */
@NullMarked
package io.sentinelha.core.config.directives;

import org.jspecify.annotations.NullMarked;
