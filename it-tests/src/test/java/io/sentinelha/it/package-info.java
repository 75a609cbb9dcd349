/** Integration tests with real processes, and the helpers that start the product as users do. */
@NullMarked
package io.sentinelha.it;

import org.jspecify.annotations.NullMarked;
