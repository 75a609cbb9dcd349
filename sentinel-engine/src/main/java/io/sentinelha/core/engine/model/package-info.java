/**
 * The engine's state: the monitored masters, their data nodes, the peers, the links to them and the
 * stage of each failover. The rules that act on it are in {@code watch} and {@code failover}.
 */
@NullMarked
package io.sentinelha.core.engine.model;

import org.jspecify.annotations.NullMarked;
