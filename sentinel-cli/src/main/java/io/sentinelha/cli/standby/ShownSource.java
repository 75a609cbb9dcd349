package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.quorum.standby.DiscardConsent;
import io.sentinelha.quorum.standby.SourceFacts;
import java.util.List;
import java.util.Optional;

/** The one report on the source that {@code follow} checks, shows, and asks the operator about. */
record ShownSource(ModeClient group, ModeStatus status) {

  /** The source in this status if it can be used, and otherwise in a later one. */
  static ShownSource of(ModeClient group, ModeStatus first) {
    ModeStatus status = first;
    while (status.link().filter(link -> link.source().problem().isEmpty()).isEmpty()) {
      group.link(); // It waits, or fails with the problem.
      status = group.status();
    }
    return new ShownSource(group, status);
  }

  SourceFacts facts() {
    return status.link().orElseThrow().source();
  }

  /** Present if this group took over from the source. One supervisor that knows it is enough. */
  Optional<String> signOfTheNewerSite() {
    boolean isNewer =
        status.role().takesWrites()
            && group.all().stream().map(group::statusAt).anyMatch(this::isNewer);
    return isNewer
        ? Optional.of(
            "This group became the primary later than the source, as far as its supervisors know. So it has the newer data, unless that was a drill")
        : Optional.empty();
  }

  private boolean isNewer(ModeStatus own) {
    return own.generations()
        .filter(generations -> generations.hasLastKnownTakeover(status.fields()))
        .isPresent();
  }

  /** Has the supervisors save that no other data than this may replace the group's. */
  void limitDiscard(List<SupervisorClient> supervisors) {
    Optional<DiscardConsent> consent = DiscardConsent.to(status.fields(), status.epoch());
    for (SupervisorClient each : supervisors) {
      if (consent.isPresent() && group.statusAt(each).generations().isPresent()) {
        each.request("STANDBY", "CONSENT", group.name(), consent.get().toString());
      }
    }
  }
}
