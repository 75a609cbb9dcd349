/** A small blocking RESP client that starts in milliseconds, for the command line and for tools. */
@NullMarked
package io.sentinelha.resp.client;

import org.jspecify.annotations.NullMarked;
