/** Conversions between values and protocol text that several packages share. */
@NullMarked
package io.sentinelha.server.codec;

import org.jspecify.annotations.NullMarked;
