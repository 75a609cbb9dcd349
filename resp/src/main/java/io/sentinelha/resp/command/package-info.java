/** The commands that both daemons share: connection commands, CLIENT, ACL, COMMAND and Pub/Sub. */
@NullMarked
package io.sentinelha.resp.command;

import org.jspecify.annotations.NullMarked;
