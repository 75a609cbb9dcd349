/**
 * Finders beside what they ask: dnsmasq, etcd, an HTTPS server that answers as Kubernetes' API
 * does, and each other. Numbers in names of tests are those of the scenarios that were agreed.
 */
@NullMarked
package io.sentinelha.core.discovery;

import org.jspecify.annotations.NullMarked;
