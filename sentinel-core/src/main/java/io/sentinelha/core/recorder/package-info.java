/**
 * The flight recorder: every event that the engine is given goes into a folder of bounded size,
 * with a hash of the effects and the text of what was announced. {@link
 * io.sentinelha.core.recorder.Replay} runs the same engine on it again, or lists a recording of any
 * version by its {@link io.sentinelha.core.recorder.Schema}.
 *
 * <p>Bytes are made of the engine's own types ({@link io.sentinelha.core.recorder.Shapes}), so an
 * event that is added there is recorded here. Passwords never get this far ({@link
 * io.sentinelha.core.recorder.Redaction}). Used by {@code runtime}, which feeds it, and by the
 * command line, which replays.
 */
@NullMarked
package io.sentinelha.core.recorder;

import org.jspecify.annotations.NullMarked;
