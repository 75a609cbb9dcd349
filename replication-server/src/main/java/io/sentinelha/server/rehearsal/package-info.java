/**
 * The warm-up workload that runs against a data server while the JVM records its start-up archive.
 * {@link io.sentinelha.server.rehearsal.Rehearsal} is the entry point; the server does not depend
 * on this package.
 */
@NullMarked
package io.sentinelha.server.rehearsal;

import org.jspecify.annotations.NullMarked;
