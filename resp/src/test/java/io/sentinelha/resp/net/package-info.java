/** Tests over real sockets: reply order, closing connections, and listening. */
@NullMarked
package io.sentinelha.resp.net;

import org.jspecify.annotations.NullMarked;
