/** The record of failovers, for people to read. No rule knows of it. */
@NullMarked
package io.sentinelha.core.engine.account;

import org.jspecify.annotations.NullMarked;
