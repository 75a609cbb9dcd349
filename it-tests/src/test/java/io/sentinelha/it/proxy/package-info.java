/** The proxy in front of real groups. */
@NullMarked
package io.sentinelha.it.proxy;

import org.jspecify.annotations.NullMarked;
