/** A small blocking client, for the command line and for tools: it starts in milliseconds. */
@NullMarked
package io.sentinelha.resp.client;

import org.jspecify.annotations.NullMarked;
