/** Command documentation for COMMAND DOCS and the HELP subcommands. */
@NullMarked
package io.sentinelha.resp.server.docs;

import org.jspecify.annotations.NullMarked;
