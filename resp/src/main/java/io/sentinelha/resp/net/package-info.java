/** The network layer of a RESP server: listeners, connections, TLS and buffer limits. */
@NullMarked
package io.sentinelha.resp.net;

import org.jspecify.annotations.NullMarked;
