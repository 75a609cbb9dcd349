/** An SLF4J provider that captures log output for tests. */
@NullMarked
package io.sentinelha.resp.logs;

import org.jspecify.annotations.NullMarked;
