/** The rules of the failover protocol, one test each, and scripted scenarios. */
@NullMarked
package io.sentinelha.quorum.view;

import org.jspecify.annotations.NullMarked;
