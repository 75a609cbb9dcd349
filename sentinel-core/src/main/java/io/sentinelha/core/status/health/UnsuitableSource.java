package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.StandbyView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.quorum.standby.SourceTraits;
import java.util.Optional;

/** Finds a source that refuses a command which the standby needs, or will need. */
final class UnsuitableSource {

  private UnsuitableSource() {}

  static Optional<Finding> of(StandbyView standby) {
    return standby.isStandby()
        ? SourceTraits.of(standby.report()).flatMap(UnsuitableSource::of)
        : Optional.empty();
  }

  private static Optional<Finding> of(SourceTraits source) {
    if (!source.syncRefusal().isEmpty()) {
      return Optional.of(
          FindingCode.SOURCE_UNSUITABLE.warning(
              "no sync can begin, because the source answers PSYNC with " + source.syncRefusal(),
              "allow PSYNC for the link's login on each server of the source"));
    }
    if (source.lacksConfig()) {
      return Optional.of(
          FindingCode.SOURCE_UNSUITABLE.note(
              "a switchover needs CONFIG to stop the source, which answers it with "
                  + source.configRefusal(),
              "enable CONFIG there, or see 'If the source cannot be stopped' in the manual's moving-in.md"));
    }
    return Optional.empty();
  }
}
