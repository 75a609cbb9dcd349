/**
 * The rules of a standby and its source: how a group's mode is agreed and changed, and what its
 * head has received through the link.
 *
 * <p>A node has a <em>role</em>, master or replica. A group has a <em>mode</em>: primary, stopped,
 * seeding or standby. The manual, the protocol and the released types {@code GroupRole}, {@code
 * RoleRecord} and {@code SavedRole} call the mode the group's role. {@link
 * io.sentinelha.quorum.standby.GroupRole.Kind} has the table of what each mode means.
 *
 * <p>A new mode needs a row there, and these decisions:
 *
 * <ul>
 *   <li>Which changes lead to and from it: {@link ModeChange}, {@code GroupRole.seeded}, and the
 *       commands in {@code cli.standby}.
 *   <li>What supervisors assume after they have lost their state: {@link LinkWatch} takes any group
 *       with a head for a standby, and {@code SupersededState} drops a clone's mode.
 *   <li>How it is shown: {@code StandbyFindings}, {@code HealthCollector}, {@code ModeLines},
 *       {@code RestoreCommand} and the status page's {@code problems.js}.
 *   <li>What the last release does: its supervisors reject the record, and its commands read it as
 *       primary.
 * </ul>
 */
@NullMarked
package io.sentinelha.core.engine.standby;

import org.jspecify.annotations.NullMarked;
