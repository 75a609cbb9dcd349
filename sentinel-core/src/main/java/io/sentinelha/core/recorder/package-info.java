/**
 * The flight recorder. It writes every engine event to a directory of bounded size, with a hash of
 * its effects and the events published. {@link io.sentinelha.core.recorder.Replay} runs the same
 * engine on a recording, or lists a recording of any version.
 *
 * <p>The encoding is derived from the engine's types, so new events are recorded automatically.
 * Passwords are redacted. Used by {@code runtime} and by the command line.
 */
@NullMarked
package io.sentinelha.core.recorder;

import org.jspecify.annotations.NullMarked;
