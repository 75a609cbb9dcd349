/** Tests of discovery against dnsmasq, etcd, a fake Kubernetes API server and multicast. */
@NullMarked
package io.sentinelha.core.discovery;

import org.jspecify.annotations.NullMarked;
