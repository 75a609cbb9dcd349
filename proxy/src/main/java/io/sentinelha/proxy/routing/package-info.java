/**
 * Decides, from the reports of supervisors and servers, where sessions go and when they are held.
 * Pure: it depends on the JDK alone, and time is passed in.
 */
@NullMarked
package io.sentinelha.proxy.routing;

import org.jspecify.annotations.NullMarked;
