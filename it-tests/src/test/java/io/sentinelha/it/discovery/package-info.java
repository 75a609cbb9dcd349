/** Tests of peer discovery on a network of several hosts. */
@NullMarked
package io.sentinelha.it.discovery;

import org.jspecify.annotations.NullMarked;
