/** The release forms, installed and run outside the checkout. */
@NullMarked
package io.sentinelha.it.release;

import org.jspecify.annotations.NullMarked;
