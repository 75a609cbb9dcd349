/**
 * The rules of a standby and its source: how a group's mode is agreed and changed, and what its
 * head has received through the link.
 *
 * <p>A node has a <em>role</em>, master or replica. A group has a <em>mode</em>: primary, stopped,
 * seeding or standby. The manual, the protocol and the released types {@code GroupRole}, {@code
 * RoleRecord} and {@code SavedRole} call the mode the group's role. {@link
 * io.sentinelha.quorum.standby.GroupRole.Kind} has the table of what each mode means.
 */
@NullMarked
package io.sentinelha.core.engine.standby;

import org.jspecify.annotations.NullMarked;
