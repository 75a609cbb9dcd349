/** Low-level persistence: AOF files, the manifest, replication positions and helper threads. */
@NullMarked
package io.sentinelha.server.persist.file;

import org.jspecify.annotations.NullMarked;
