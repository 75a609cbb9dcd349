/**
 * The RDB format of files and DUMP payloads: see {@link RdbVersion} for the versions. Callers
 * supply the streams. The reader treats its input as untrusted: it reports every defect as an
 * {@link RdbException} with an offset, and allocates only as much memory as the input size
 * justifies.
 */
@NullMarked
package io.sentinelha.server.rdb;

import org.jspecify.annotations.NullMarked;
