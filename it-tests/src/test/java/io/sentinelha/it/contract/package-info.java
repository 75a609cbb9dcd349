/**
 * Wire compatibility tests, which compare the supervisor's replies byte by byte with those of
 * redis-sentinel 7.0. Every deliberate difference is listed with its reason.
 */
@NullMarked
package io.sentinelha.it.contract;

import org.jspecify.annotations.NullMarked;
