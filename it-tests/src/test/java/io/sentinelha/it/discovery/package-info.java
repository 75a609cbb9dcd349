/** Supervisors that look for each other over a network with several hosts. */
@NullMarked
package io.sentinelha.it.discovery;

import org.jspecify.annotations.NullMarked;
