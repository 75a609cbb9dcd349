/** Server administration, connection, transaction and Pub/Sub commands, and their directives. */
@NullMarked
package io.sentinelha.server.command.admin;

import org.jspecify.annotations.NullMarked;
