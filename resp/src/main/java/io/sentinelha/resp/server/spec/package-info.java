/** What is declared about a command: its flags, its categories, where its keys stand. */
@NullMarked
package io.sentinelha.resp.server.spec;

import org.jspecify.annotations.NullMarked;
