/**
 * What a node's INFO reply says, as typed facts for findings, forecasts, hooks and commands. No
 * other package searches the text of a reply.
 *
 * <p>It does no I/O. The engine must not use it, because recordings and checkpoints omit the text.
 */
@NullMarked
package io.sentinelha.core.info;

import org.jspecify.annotations.NullMarked;
