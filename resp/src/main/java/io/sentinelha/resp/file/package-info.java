/** Crash-safe file replacement, shared by the supervisor and the data server. */
@NullMarked
package io.sentinelha.resp.file;

import org.jspecify.annotations.NullMarked;
