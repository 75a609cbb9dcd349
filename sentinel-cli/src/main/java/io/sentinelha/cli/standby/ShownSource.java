package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.quorum.standby.DiscardConsent;
import io.sentinelha.quorum.standby.SourceFacts;
import io.sentinelha.quorum.standby.StandbyText;
import java.io.IOException;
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

  /**
   * Present if this group took over from the source, and may have data that the source lacks. One
   * supervisor that knows of the takeover is enough.
   */
  Optional<String> signOfTheNewerSite(Endpoint master) {
    boolean isNewer =
        status.role().takesWrites()
            && group.all().stream().map(group::statusAt).anyMatch(this::isNewer);
    return isNewer && !hasAllWritesOf(master)
        ? Optional.of(
            "This group became the primary later than the source, and may have writes that exist nowhere else")
        : Optional.empty();
  }

  /** True after a drill in which this group has taken no write. */
  boolean hasAllWritesOf(Endpoint master) {
    Optional<DiscardConsent> source = DiscardConsent.to(status.fields(), status.epoch());
    try (NodeConnection node = group.supervisor().openDataNode(master)) {
      return source.isPresent() && OwnWrites.hasNone(node, source.get().shown());
    } catch (IOException e) {
      return false; // The operator decides, as for any other doubt.
    }
  }

  private boolean isNewer(ModeStatus own) {
    return own.generations()
        .filter(generations -> generations.hasLastKnownTakeover(status.fields()))
        .isPresent();
  }

  /** Has the supervisors save that no other data than this may replace the group's. */
  void limitDiscard(List<SupervisorClient> supervisors) {
    Optional<DiscardConsent> consent = DiscardConsent.to(status.fields(), status.epoch());
    if (consent.isPresent()) {
      for (SupervisorClient each : supervisors) {
        each.request("STANDBY", "CONSENT", group.name(), StandbyText.format(consent.get()));
      }
    }
  }
}
