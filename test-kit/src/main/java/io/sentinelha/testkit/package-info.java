/**
 * Helpers for the tests of all modules. They depend on no other module and are not shipped.
 *
 * <p>A test runs in the first tier ({@code bin/test}) unless it is marked {@link Slow}, {@link
 * NeedsRedis} or {@link NeedsLinux}. In {@code it-tests} the default is the second tier ({@code
 * bin/test --all}), and {@link FirstTier} marks the exceptions.
 */
@NullMarked
package io.sentinelha.testkit;

import org.jspecify.annotations.NullMarked;
