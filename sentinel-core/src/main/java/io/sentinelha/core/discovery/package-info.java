/**
 * Finds the names of other supervisors of a cluster, wherever the operator said that they are: in a
 * list, a multicast group, DNS, etcd or Kubernetes. What comes of a name is decided elsewhere, and
 * nobody is removed because a name is no longer found.
 *
 * <p>Used by {@code runtime}. All that is heard here may be written by anybody: answers are
 * bounded, and names that are none are left out.
 */
@NullMarked
package io.sentinelha.core.discovery;

import org.jspecify.annotations.NullMarked;
