/**
 * What the client proxy and the link share: outgoing connections, and the directives that name
 * their addresses and logins.
 */
@NullMarked
package io.sentinelha.proxy.net;

import org.jspecify.annotations.NullMarked;
