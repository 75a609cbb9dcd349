/** Tests that install and run the release artifacts outside the checkout. */
@NullMarked
package io.sentinelha.it.release;

import org.jspecify.annotations.NullMarked;
