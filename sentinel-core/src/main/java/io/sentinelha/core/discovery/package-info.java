/**
 * Discovers other supervisors from a static list, multicast, DNS, etcd or Kubernetes, and labels
 * the master's pod. Discovery only returns names; it never causes a member to be removed.
 *
 * <p>All results are untrusted: their size is limited, and invalid names are skipped.
 */
@NullMarked
package io.sentinelha.core.discovery;

import org.jspecify.annotations.NullMarked;
