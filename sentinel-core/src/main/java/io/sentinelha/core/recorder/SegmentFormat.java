package io.sentinelha.core.recorder;

import java.util.List;

/**
 * The binary layout of a segment, which is one file of a recording.
 *
 * <pre>
 * segment  = "SHFR" version record...        the first records are HEADER, SCHEMA and CHECKPOINT
 * record   = length body crc                 length: of the body; crc: CRC32C of the body
 * body     = HEADER header
 *          | SCHEMA text                     describes the inputs, see {@link RecordingSchema}
 *          | CHECKPOINT the engine's state before the first input
 *          | QUIET millis input              a step without effects
 *          | STEP millis hash input count (event details)...
 *                                            hash: of the effects; then what was announced
 *          | BROKEN millis input             the engine threw an exception
 *          | END dropped                     clean shutdown, after this many unrecorded inputs
 * </pre>
 *
 * <p>{@code millis} is the time since the previous record. The table of known texts is emptied
 * after the checkpoint, so a reader can skip the checkpoint without understanding it. A change to
 * the engine's types therefore needs no new format; a change to this layout does.
 *
 * <p>Formats 1 and 2 both have the version byte 2 and differ in the header's fingerprint. They have
 * no SCHEMA and no announcements, and their inputs refer to texts in the checkpoint.
 */
final class SegmentFormat {

  static final List<Integer> MAGIC = List.of((int) 'S', (int) 'H', (int) 'F', (int) 'R');
  static final int VERSION = 3;
  static final int VERSION_WITHOUT_SCHEMA = 2;

  static final int HEADER = 1;
  static final int CHECKPOINT = 2;
  static final int QUIET = 3;
  static final int STEP = 4;
  static final int BROKEN = 5;
  static final int END = 6;
  static final int SCHEMA = 7;

  static final int CRC_BYTES = 4;

  private SegmentFormat() {}
}
