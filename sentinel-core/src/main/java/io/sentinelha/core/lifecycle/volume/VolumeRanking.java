package io.sentinelha.core.lifecycle.volume;

import io.sentinelha.core.lifecycle.volume.VolumeReport.Note;
import io.sentinelha.core.lifecycle.volume.VolumeReport.NotedRole;
import io.sentinelha.core.lifecycle.volume.VolumeReport.Server;
import java.util.List;
import java.util.Optional;

/**
 * Finds the volume with a group's latest data. The pods' notes give the order. A note can be one
 * probe behind its data. A lossless group needs proof that this hides no write. A guarded group may
 * lose its last writes, so there it is enough that the files' times do not contradict the order.
 *
 * @param volumes those that have data
 * @param latest the records of the highest epoch
 */
record VolumeRanking(List<VolumeReport> volumes, List<MasterRecord> latest) {

  /** For the difference between the nodes' clocks, and a replica's lag. */
  private static final long TOLERANCE_MILLIS = 1_000;

  Optional<VolumeReport> best() {
    return volumes.stream()
        .filter(one -> volumes.stream().allMatch(other -> one.equals(other) || covers(one, other)))
        .findFirst();
  }

  /** Whether no other volume can have later writes than its note shows. */
  boolean isCertain(VolumeReport best) {
    return volumes.stream().noneMatch(other -> !other.equals(best) && mayBeAhead(other, best));
  }

  private boolean covers(VolumeReport one, VolumeReport other) {
    Note own = noteOf(one);
    Note theirs = noteOf(other);
    if (own.hasIdOf(theirs)) {
      // All heads have the source's ID, so only a real master is known to be ahead.
      boolean isMaster = own.role() == NotedRole.MASTER;
      return isMaster || (theirs.role() != NotedRole.MASTER && own.offset() >= theirs.offset());
    }
    if (own.epoch() != theirs.epoch()) {
      return own.epoch() > theirs.epoch();
    }
    if (own.continues(theirs) || theirs.continues(own)) {
      return own.continues(theirs);
    }
    if (own.leads() || theirs.leads()) {
      return !theirs.leads();
    }
    // Replicas of one master, which has restarted, or whose chart noted no positions.
    return one.server() == Server.GUARDED && own.epoch() >= 0 && activeAt(one) >= activeAt(other);
  }

  private boolean mayBeAhead(VolumeReport other, VolumeReport best) {
    Note own = noteOf(best);
    Note theirs = noteOf(other);
    if (theirs.isExact() && (own.hasIdOf(theirs) || best.server() == Server.LOSSLESS)) {
      return false;
    }
    if (best.note().isEmpty() && own.leads() && other.last().filter(best::isNamedBy).isPresent()) {
      return false; // Nothing shows how long an idle master ran, and a full sync writes files too.
    }
    if (best.server() == Server.LOSSLESS) {
      // Of two replicas, either may have confirmed the last write.
      return !own.leads() || mayHaveReplacedMaster(other);
    }
    return other.writtenAt() > activeAt(best) + TOLERANCE_MILLIS;
  }

  /**
   * A master confirms writes only with a replica, so two notes would have to miss its promotion.
   */
  private boolean mayHaveReplacedMaster(VolumeReport volume) {
    long accountedFor = volumes.stream().filter(r -> noteOf(r).showsLastRole()).count();
    return !noteOf(volume).showsLastRole() && volume.pods() - accountedFor >= 2;
  }

  private static long activeAt(VolumeReport volume) {
    return Math.max(volume.writtenAt(), volume.note().map(Note::at).orElse(0L));
  }

  /** Another pod may have recorded this one's promotion before its own probe did. */
  private Note noteOf(VolumeReport volume) {
    Note own = volume.note().orElseGet(() -> fromRecord(volume));
    return latest.stream()
        .filter(record -> volume.last().isPresent() && volume.isNamedBy(record))
        .filter(record -> record.epoch() > own.epoch())
        .map(record -> Note.withoutPosition(record.epoch(), NotedRole.MASTER))
        .findAny()
        .orElse(own);
  }

  private static Note fromRecord(VolumeReport volume) {
    boolean wasMaster = volume.last().filter(volume::isNamedBy).isPresent();
    return Note.withoutPosition(
        volume.last().map(MasterRecord::epoch).orElse(-1L),
        wasMaster ? NotedRole.MASTER : NotedRole.REPLICA);
  }
}
