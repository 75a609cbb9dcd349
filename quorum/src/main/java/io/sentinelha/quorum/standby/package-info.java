/**
 * The rules of a standby group that supervisors and proxies share: the agreement on a group's role,
 * what the standby has received, and which server of the source its link may use. Everything is an
 * immutable value. The reasons are in docs/standby-reference.md.
 */
@NullMarked
package io.sentinelha.quorum.standby;

import org.jspecify.annotations.NullMarked;
